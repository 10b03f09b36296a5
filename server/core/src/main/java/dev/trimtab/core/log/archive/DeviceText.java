package dev.trimtab.core.log.archive;

import java.time.Instant;

/**
 * A device's configuration in its own words. It holds secrets.
 *
 * @param time when the device was found to have it
 * @param source the request that has fetched it
 */
public record DeviceText(Instant time, String source, String text) {
    @Override
    public String toString() {
        return "the text of " + time;
    }
}
