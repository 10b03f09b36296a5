package dev.trimtab.feature.alarms.site;

import java.time.Duration;
import com.fasterxml.jackson.databind.JsonNode;
/** {@code /system/alarms/network}. */
public record NetworkSettings(
        String expectedDevices, Duration deviceAbsentAfter, Duration probeInterval, Duration probeSilentAfter, Duration probeFailingAfter, int poolFullAt) {
    /** The defaults are the model's, for a configuration that has nothing about alarms. */
    public static NetworkSettings parse(JsonNode json) {
        return new NetworkSettings(
                json.path("expected-devices").asText("seen-before"),
                Duration.ofSeconds(json.path("device-absent-after").asLong(300)),
                Duration.ofSeconds(json.path("probe-interval").asLong(30)),
                Duration.ofSeconds(json.path("probe-silent-after").asLong(300)),
                Duration.ofSeconds(json.path("probe-failing-after").asLong(600)),
                json.path("pool-full-at").asInt(90));
    }
}
