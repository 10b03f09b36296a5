package dev.trimtab.southbound.observe;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;

/**
 * What a change takes out of a device's configuration. Its cost depends only on what is deleted. Source: ADR 239.
 *
 * @param before the configuration that had it
 * @param values how many values go
 */
public record DeviceLosses(TargetSnapshot before, long values, List<Path> accounts) {
    /** So many values are never most of a device. */
    private static final int FEW_VALUES = 3;

    /** Finds what a configuration has at some places, and a later one lacks. The later one may have another model. */
    public static DeviceLosses of(TargetSnapshot before, TargetSnapshot after, Collection<Path> places) {
        List<Match> gone = new ArrayList<>();
        ChangedPaths.outermost(List.copyOf(places))
                .forEach(place -> Nodes.at(before, place).forEach(node -> findGone(before, after, node, gone)));
        List<Path> accounts = new ArrayList<>();
        gone.forEach(node -> findAccounts(before, node, accounts));
        if (!gone.stream().allMatch(node -> Nodes.isValue(node.instance().schema()))) {
            DeviceAccounts.of(before).stream()
                    .filter(account -> gone.stream()
                            .anyMatch(node -> node.instance().path().contains(account.path())))
                    .forEach(account -> accounts.add(account.path()));
        }
        return new DeviceLosses(
                before,
                gone.stream().mapToLong(node -> Nodes.leaves(node.node())).sum(),
                ChangedPaths.outermost(accounts));
    }

    private static void findGone(TargetSnapshot before, TargetSnapshot after, Match node, List<Match> into) {
        if (Nodes.at(after, node.instance().path()).isEmpty()) {
            into.add(node);
        } else if (!Nodes.isValue(node.instance().schema())) {
            Nodes.below(before, node.instance()).forEach(child -> findGone(before, after, child, into));
        }
    }

    private static void findAccounts(TargetSnapshot before, Match node, List<Path> into) {
        if (DeviceAccounts.looksLikeAccount(node.instance())) {
            into.add(node.instance().path());
        } else if (node.instance().schema().hasSecrets()
                && !Nodes.isValue(node.instance().schema())) {
            Nodes.below(before, node.instance()).forEach(child -> findAccounts(before, child, into));
        }
    }

    /** Returns these losses with those of a later part of the same difference. */
    public DeviceLosses and(DeviceLosses later) {
        List<Path> all = new ArrayList<>(accounts);
        all.addAll(later.accounts);
        return new DeviceLosses(before, values + later.values, all);
    }

    /** Whether they may need consent. Only a read of the device tells whether they are most of it too. */
    public boolean mayNeedConsent() {
        return !accounts.isEmpty() || isMost(values, 0, before.root());
    }

    /**
     * The one measure for deleting most of a device.
     *
     * @param gone values of the tree that do not count, since somebody has allowed their deletion
     */
    public static boolean isMost(long lost, long gone, NormalizedNode all) {
        return lost > FEW_VALUES && left(all, 2 * lost + gone) > 0;
    }

    /** The same measure, for values that are counted already. */
    public static boolean isMost(long lost, long all) {
        return lost > FEW_VALUES && 2 * lost > all;
    }

    /** Counts down from a number for each value, and stops at zero. */
    private static long left(NormalizedNode node, long number) {
        if (!(node instanceof NormalizedNodeContainer<?> parent)
                || node instanceof LeafSetNode<?>
                || parent.isEmpty()) {
            return number - 1;
        }
        long rest = number;
        for (var children = parent.body().iterator(); rest > 0 && children.hasNext(); ) {
            rest = left(children.next(), rest);
        }
        return rest;
    }
}
