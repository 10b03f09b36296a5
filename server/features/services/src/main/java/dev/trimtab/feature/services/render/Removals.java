package dev.trimtab.feature.services.render;

import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.candidate.TargetDraft;
import dev.trimtab.core.candidate.Workspace;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.feature.services.template.Controls;
import dev.trimtab.feature.services.template.Schemas;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;

/**
 * Finds the transactions that removed the values which a command brings back, by resuming an instance or by ending an override.
 * Without them the values come back as new ones.
 */
record Removals(ConfigStore store, Workspace workspace, CatalogChange change) {

    /** To be called before anything is rendered. */
    Returns find() {
        boolean resumes = false;
        boolean isComplete = true;
        NavigableMap<Long, Transaction> found = new TreeMap<>();
        for (TargetId target : workspace.drafted()) {
            List<Instance> modes = resumedModes(target).toList();
            resumes |= !modes.isEmpty();
            isComplete &= search(target, modes.stream(), Removals::suspends, found);
            search(
                    target,
                    restoredMembers(target),
                    (earlier, member) -> earlier.before(member).isPresent(),
                    found);
        }
        return new Returns(store, List.copyOf(found.reversed().values()), resumes, isComplete);
    }

    private static boolean suspends(Undone earlier, YangInstanceIdentifier mode) {
        return earlier.covers(mode)
                && earlier.before(mode)
                        .filter(leaf -> leaf.body().equals("suspended"))
                        .isEmpty();
    }

    /** For each node, adds the newest transaction that passes the test. Returns whether each has one. */
    private boolean search(
            TargetId target,
            Stream<Instance> nodes,
            BiPredicate<Undone, YangInstanceIdentifier> test,
            Map<Long, Transaction> found) {
        Set<YangInstanceIdentifier> open = nodes.map(Instance::id).collect(Collectors.toCollection(HashSet::new));
        if (open.isEmpty()) {
            return true;
        }
        ReverseHistory history = ReverseHistory.of(store, target, Long.MAX_VALUE);
        for (int searched = 0; searched < Returns.SEARCHED_MAX && !open.isEmpty() && history.hasNext(); searched++) {
            Transaction transaction = history.next();
            var earlier = new Undone(
                    workspace.draft(target).model(), transaction.targets().get(target));
            if (open.removeIf(node -> test.test(earlier, node))) {
                found.put(transaction.index(), transaction);
            }
        }
        return open.isEmpty();
    }

    /** The leaves {@code mode} that cease to be {@code suspended}. */
    private Stream<Instance> resumedModes(TargetId target) {
        return change.before().byTarget().get(target).stream()
                .filter(offer -> offer.home().id().equals(target)
                        && change.after().offers().containsKey(offer.id()))
                .flatMap(offer -> change.templatesBefore().of(offer).stream())
                .filter(template -> template.models()
                        .getFirst()
                        .model()
                        .equals(workspace.draft(target).model()))
                .flatMap(template -> resumedModes(target, template));
    }

    private Stream<Instance> resumedModes(TargetId target, Template template) {
        TargetDraft draft = workspace.draft(target);
        Controls controls = template.controls();
        Set<Prefix> edited = draft.edits().stream()
                .map(edit -> PathResolver.logged(draft.model(), edit.path()))
                .filter(node -> Schemas.isWithin(controls.mode().node(), node.schema()))
                .map(node -> Prefix.of(node, Schemas.lists(template.instances())))
                .collect(Collectors.toSet());
        BiFunction<Inputs, String, Set<Path>> withMode =
                (inputs, mode) -> inputs.entries(target, template.instances(), edited).stream()
                        .filter(entry -> controls.modeOf(entry).equals(mode))
                        .map(Inputs::path)
                        .collect(Collectors.toSet());
        Set<Path> suspended = withMode.apply(new Inputs(workspace::before), "suspended");
        return suspended.isEmpty()
                ? Stream.empty()
                : withMode.apply(new Inputs(workspace.after()), "active").stream()
                        .filter(suspended::contains)
                        .map(entry -> PathResolver.logged(draft.model(), Controls.modeAt(entry)));
    }

    /** The members of ordered lists that were deleted during an override. */
    private Stream<Instance> restoredMembers(TargetId target) {
        return !workspace.command().is(Trait.RESTORES_RENDERED)
                ? Stream.empty()
                : ClaimIndex.before(workspace, target).overridden().stream()
                        .flatMap(node -> Slot.of(workspace.draft(target).model(), node).stream())
                        .map(Slot::at)
                        .filter(at -> at.schema().orderedByUser());
    }
}
