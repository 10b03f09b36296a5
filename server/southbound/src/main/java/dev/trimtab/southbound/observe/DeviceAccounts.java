package dev.trimtab.southbound.observe;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import java.util.List;
import java.util.stream.Stream;

/** The accounts and SSH keys of a device, in OpenConfig, RFC 7317, SR Linux, Junos and IOS XE. */
public final class DeviceAccounts {
    private static final List<Path> LISTS = Stream.of(
                    "/system/aaa/authentication/users/user",
                    "/system/authentication/user",
                    "/system/authentication/user[name=*]/authorized-key",
                    "/system/aaa/authentication/user",
                    "/configuration/system/login/user",
                    "/native/username")
            .map(Path::parse)
            .toList();

    private DeviceAccounts() {}

    public static List<Instance> of(TargetSnapshot configuration) {
        return LISTS.stream()
                .flatMap(list -> entries(configuration, list).stream())
                .map(Match::instance)
                .toList();
    }

    private static List<Match> entries(TargetSnapshot configuration, Path list) {
        try {
            return Nodes.at(configuration, list);
        } catch (FailureException _) {
            return List.of(); // its model has no such list
        }
    }

    /** The configured ones that the device lacks. */
    public static List<Revocation> missing(TargetSnapshot configuration, DeviceReads reads)
            throws BackendRefusedException, BackendUnavailableException {
        List<Instance> accounts = of(configuration);
        if (accounts.isEmpty()) {
            return List.of();
        }
        PresentTree present =
                reads.at(accounts.stream().map(one -> one.path().parent()).toList(), configuration);
        return ChangedPaths.outermost(accounts.stream()
                        .filter(one -> present.tree().readNode(one.id()).isEmpty() && !present.isUnreadable(one.path()))
                        .map(Instance::path)
                        .toList())
                .stream()
                .map(path -> new Revocation(path, ""))
                .toList();
    }
}
