package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.objects.ObjectsSettings;
import java.time.Duration;

/**
 * How patient the adapter is with the cores and user planes.
 *
 * @param requestTimeout longest wait for one answer
 * @param attemptsMax most attempts at one write after transient errors, 1 or more
 * @param retryPause pause before the second attempt; doubles with each further one
 * @param checkInterval how often the cores are asked what they hold
 * @param userPlaneRefresh resend interval for write-only objects: at a user
 *     plane, and at a core whose subscribers got their SIM keys after their group
 * @param settleTime how long a client may take to repeat what was accepted in part, before the part is taken back
 * @param timeoutPerSubscriber added to the request timeout for each subscriber that a write makes the core provision or remove
 */
public record SdCoreSettings(
        Duration requestTimeout,
        int attemptsMax,
        Duration retryPause,
        Duration checkInterval,
        Duration userPlaneRefresh,
        Duration settleTime,
        Duration timeoutPerSubscriber) {
    /** With the default time for each subscriber. */
    public SdCoreSettings(
            Duration requestTimeout,
            int attemptsMax,
            Duration retryPause,
            Duration checkInterval,
            Duration userPlaneRefresh,
            Duration settleTime) {
        this(
                requestTimeout,
                attemptsMax,
                retryPause,
                checkInterval,
                userPlaneRefresh,
                settleTime,
                Duration.ofMillis(100));
    }

    public static SdCoreSettings defaults() {
        var http = HttpPatience.defaults();
        var objects = ObjectsSettings.defaults();
        return new SdCoreSettings(
                http.requestTimeout(),
                http.attemptsMax(),
                http.retryPause(),
                objects.checkInterval(),
                objects.repeatAfter(),
                objects.settleTime());
    }

    public SdCoreSettings withCheckInterval(Duration interval) {
        return new SdCoreSettings(
                requestTimeout, attemptsMax, retryPause, interval, userPlaneRefresh, settleTime, timeoutPerSubscriber);
    }

    public SdCoreSettings withSettleTime(Duration time) {
        return new SdCoreSettings(
                requestTimeout, attemptsMax, retryPause, checkInterval, userPlaneRefresh, time, timeoutPerSubscriber);
    }

    public SdCoreSettings withTimeouts(Duration request, Duration perSubscriber) {
        return new SdCoreSettings(
                request, attemptsMax, retryPause, checkInterval, userPlaneRefresh, settleTime, perSubscriber);
    }

    HttpPatience http() {
        return new HttpPatience(requestTimeout, attemptsMax, retryPause);
    }

    ObjectsSettings objects() {
        return new ObjectsSettings(checkInterval, userPlaneRefresh, settleTime);
    }
}
