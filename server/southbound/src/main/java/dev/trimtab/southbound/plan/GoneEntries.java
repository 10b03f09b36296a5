package dev.trimtab.southbound.plan;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.observe.PresentTree;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.state.StateReport;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;

/**
 * Finds the configured entries, and containers with presence, that a plan writes into and the device lacks. Such a write would create
 * only a part of the entry: a firewall rule without its match, for example. Source: ADR 147.
 */
record GoneEntries(DeliveryState state, DeviceReads reads) {
    /** An entry of up to so many leaves is read with each change in it. A larger one is read only if nothing of it shows. */
    private static final int SMALL_LEAVES_MAX = 200;

    /**
     * The outermost of them. Where drift is corrected, a small entry that cannot be read counts as gone.
     *
     * @throws BackendRefusedException if the policy does not allow to write one of them again
     */
    Set<Path> in(Plan plan, TargetSnapshot configuration) throws BackendRefusedException {
        if (plan.restoration().route().isWhole() || state.policy().writesUnread() || !Route.haveModel(plan.from(), plan.to())) {
            return Set.of();
        }
        boolean mayRewrite = state.policy().correctsDrift() || !state.policy().readsBack();
        List<Instance> entries = written(plan).flatMap(node -> entries(plan.to(), node)).distinct()
                .filter(entry -> plan.from().stream().allMatch(one -> one.read(entry.id()).isPresent())).toList();
        List<Path> gone = ChangedPaths.outermost(entries.stream()
                .filter(entry -> isGone(entry, plan.to(), entries).orElse(state.policy().correctsDrift() && isSmall(plan.to(), entry)))
                .map(Instance::path).toList());
        List<Path> configured = gone.stream().filter(entry -> !Nodes.at(configuration, entry).isEmpty()).toList();
        if (!configured.isEmpty() && !mayRewrite) {
            String drift = "'trimtab drift " + configuration.target();
            throw new BackendRefusedException("nothing is sent, since the device does not show " + StateReport.listed(configured)
                    + ". Somebody has deleted that there, or access rules (NACM) hide it. Write it again with " + drift
                    + " --correct', or undo this change and accept the deletion with " + drift + " --adopt'");
        }
        return Set.copyOf(gone);
    }

    /** The outermost entry around a node that all of some configurations have, and that the device is known to lack. */
    Optional<Path> around(Path node, List<TargetSnapshot> sent) {
        return sent.isEmpty() ? Optional.empty() : entries(sent.getLast(), node)
                .filter(entry -> sent.stream().allMatch(one -> one.read(entry.id()).isPresent()) && isGone(entry, sent.getLast(), List.of(entry)).orElse(false))
                .map(Instance::path)
                .reduce((_, outer) -> outer);
    }

    private static Stream<Path> written(Plan plan) {
        return plan.places().stream().filter(place -> Nodes.at(plan.to(), place).stream()
                .anyMatch(node -> !plan.from().stream().allMatch(one -> Nodes.isIn(one, node))));
        
    }

    /** The entries and containers with presence above a node, the innermost first. */
    private static Stream<Instance> entries(TargetSnapshot configuration, Path node) {
        return Stream.iterate(Nodes.entityAround(configuration.model(), node), Optional::isPresent, inner -> Nodes.entityAround(configuration.model(), inner.orElseThrow().path()))
                .map(Optional::orElseThrow);
    }

    /** Empty if the device cannot be read. What it has never shown, or shows in a form that cannot be decoded, is not gone. */
    private Optional<Boolean> isGone(Instance entry, TargetSnapshot configuration, List<Instance> others) {
        if (state.memory().hides(entry.path()) || reads.hasShown(entry)) {
            return Optional.of(false);
        }
        List<Path> places = others.stream().filter(other -> isSmall(configuration, other)).map(Instance::path).collect(Collectors.toCollection(ArrayList::new));
        if (!places.contains(entry.path())) {
            List<Path> key = entry.schema().keyNodes().stream().limit(1).map(leaf -> entry.path().child(leaf.name())).toList();
            if (reads.optional(() -> reads.at(key, configuration)).filter(present -> present.tree().readNode(entry.id()).isPresent()).isPresent()) {
                return Optional.of(false);
            }
            places = List.of(entry.path());
        }
        List<Path> asked = places;
        boolean hasConfig = new PresentTree(configuration.intended(), List.of()).configures(entry, reads.areExact()) && !state.memory().hasDoubtsAbout(entry.path());
        return reads.optional(() -> reads.beforeWriting(asked, configuration))
                .filter(reads::isUnderstood)
                .map(present -> !present.isUnreadable(entry.path()) && !present.configures(entry, reads.areExact() || !hasConfig));
    }

    static boolean isSmall(TargetSnapshot configuration, Instance entry) {
        return configuration.read(entry.id()).filter(node -> leavesLeft(node, SMALL_LEAVES_MAX) >= 0).isPresent();
    }

    /** Stops counting at the limit. */
    private static int leavesLeft(NormalizedNode node, int limit) {
        if (!(node instanceof NormalizedNodeContainer<?> parent)) {
            return limit - 1;
        }
        int left = limit;
        for (Iterator<? extends NormalizedNode> children = parent.body().iterator(); left >= 0 && children.hasNext(); ) {
            left = leavesLeft(children.next(), left);
        }
        return left;
    }
}
