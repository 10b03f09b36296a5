package dev.trimtab.southbound.netconf.library;

import java.util.List;
import java.util.Set;

/**
 * A module or submodule as a device lists it.
 *
 * @param revision empty if it has none
 * @param features the enabled ones
 */
public record DeviceModule(String name, String revision, boolean isImplemented, List<String> features) {
    private static final Set<String> OF_PROTOCOL = Set.of(
            "ietf-netconf",
            "ietf-netconf-nmda",
            "ietf-netconf-partial-lock",
            "ietf-netconf-private-candidate",
            "ietf-nmda-compare",
            "ietf-subscribed-notifications",
            "ietf-yang-push",
            "notifications",
            "yuma123-netconf");

    /** Whether a module's RPCs are those of NETCONF itself. With them a caller could read and write past rights and approvals. */
    public static boolean isOfProtocol(String name) {
        return OF_PROTOCOL.contains(name);
    }

    String fileName() {
        return name + (revision.isEmpty() ? "" : "@" + revision) + ".yang";
    }
}
