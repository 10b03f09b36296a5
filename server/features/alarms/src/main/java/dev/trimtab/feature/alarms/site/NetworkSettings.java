package dev.trimtab.feature.alarms.site;

import java.time.Duration;

/** {@code /system/alarms/network}. */
public record NetworkSettings(
        String expectedDevices,
        Duration deviceAbsentAfter,
        Duration probeInterval,
        Duration probeSilentAfter,
        Duration probeFailingAfter,
        int poolFullAt) {}
