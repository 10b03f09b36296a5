package dev.trimtab.southbound.netconf.library;

import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A module or submodule as a device lists it.
 *
 * @param revision empty if it has none
 * @param namespace empty if the device does not say
 * @param features the enabled ones; null if the device does not say
 * @param deviations the names of the modules that deviate it
 */
public record DeviceModule(
        String name,
        String revision,
        String namespace,
        boolean isImplemented,
        @Nullable List<String> features,
        List<String> deviations) {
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

    /** A module of which the device has said no more than its name. */
    static DeviceModule named(String name, boolean isImplemented) {
        return new DeviceModule(name, "", "", isImplemented, List.of(), List.of());
    }
}
