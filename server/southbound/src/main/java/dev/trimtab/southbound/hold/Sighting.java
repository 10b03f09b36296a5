package dev.trimtab.southbound.hold;

import java.util.List;

/**
 * What a device has shown of itself in one session.
 *
 * @param identity its host key or certificate; empty for none
 * @param serials the serial numbers of its chassis
 * @param hasChanged whether one of those is known to be another than that of the trusted device
 */
public record Sighting(long session, String identity, List<String> serials, boolean hasChanged) {
    /** A backend that shows nothing. */
    public static Sighting of(long session) {
        return new Sighting(session, "", List.of(), false);
    }
}
