package dev.trimtab.southbound.driver;

import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.observe.DeviceLosses;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.records.DeliveryState;
import dev.trimtab.southbound.records.LoggedChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Keeps a device from losing most of its values, or an account, unless a consent names that. A change with consent to {@code delete} names
 * the nodes that it deletes itself. Source: ADR 239.
 */
record DeviceGate(DeliveryState state, Backend backend) {
    /** Returns the effects of the whole waiting difference that nobody has allowed. Blocks. */
    List<DestructiveEffect> lacking(TargetSnapshot next, List<LoggedChange> changes) throws BackendUnavailableException {
        TargetSnapshot confirmed = state.sent().confirmed().orElse(null);
        if (confirmed == null
                || (changes.size() == 1 && isExamined(changes.getFirst()))
                || changes.stream().flatMap(one -> one.edits().stream()).noneMatch(TargetChange::mayDelete)) {
            return List.of();
        }
        long accepted = state.records().consents().acceptedUpTo();
        Predicate<LoggedChange> isAllowed = change -> change.transaction() <= accepted
                || change.needsNoConsent()
                || change.isImportAt(state.id())
                || change.lineage().consent().allows(DestructiveEffect.Kind.DELETE);
        DeviceLosses open = losses(confirmed, next, changes, isAllowed);
        if (open.values() == 0) {
            return List.of();
        }
        return effects(
                new DeviceLosses(
                        confirmed,
                        open.values(),
                        losses(confirmed, next, changes, isAllowed.or(DeviceGate::isExamined))
                                .accounts()),
                losses(confirmed, next, changes, _ -> false).values() - open.values());
    }

    private static boolean isExamined(LoggedChange change) {
        return !change.lineage().is(Lineage.Mark.UNEXAMINED);
    }

    /** Returns what the changes delete, but for those that are left out. Each migration begins a part with paths of its own. */
    private static DeviceLosses losses(
            TargetSnapshot confirmed, TargetSnapshot next, List<LoggedChange> changes, Predicate<LoggedChange> isLeftOut) {
        Set<Path> leftOut = new HashSet<>();
        List<Path> places = new ArrayList<>();
        var later = new DeviceLosses(confirmed, 0, List.of());
        for (int i = changes.size() - 1; i >= 0; i--) {
            LoggedChange change = changes.get(i);
            if (change.change().migrated().isPresent() && change.change().model().equals(next.model().id())) {
                TargetSnapshot migrated = next;
                for (LoggedChange since : changes.subList(i + 1, changes.size()).reversed()) {
                    migrated = since.change().migrated().isEmpty() ? since.before(migrated) : migrated;
                }
                later = later.and(DeviceLosses.of(migrated, next, places));
                places.clear();
            }
            change.edits().stream()
                    .filter(TargetChange::mayDelete)
                    .map(Edit::path)
                    .filter(path -> !Nodes.isWithin(path, leftOut))
                    .toList()
                    .forEach(isLeftOut.test(change) ? leftOut::add : places::add);
        }
        return DeviceLosses.of(confirmed, next, places).and(later);
    }

    /** @param allowed how many more values go, with consent */
    List<DestructiveEffect> effects(DeviceLosses losses, long allowed) throws BackendUnavailableException {
        TargetSnapshot before = losses.before();
        List<DestructiveEffect> effects = new ArrayList<>();
        if (DeviceLosses.isMost(losses.values(), allowed, before.root())) {
            NormalizedNode device = device(before);
            if (DeviceLosses.isMost(losses.values(), allowed, device)) {
                effects.add(effect(
                        Path.ROOT,
                        "deletes most of the device's configuration: " + (losses.values() + allowed) + " of "
                                + Math.max(Nodes.leaves(device), Nodes.leaves(before.root())) + " values"));
            }
        }
        losses.accounts()
                .forEach(account -> effects.add(effect(
                        account,
                        "deletes the account " + SecretKeys.masked(before.model().root(), account))));
        return effects;
    }

    /** Returns all that the device has. The configuration stands for a device that has nothing else, or that does not tell. */
    private NormalizedNode device(TargetSnapshot configuration) throws BackendUnavailableException {
        if (state.policy().isExclusive() || !state.policy().readsBack()) {
            return configuration.root();
        }
        if (backend.session() == 0) {
            throw new BackendUnavailableException("it does not answer");
        }
        try {
            return new DeviceReads(state, backend).whole(configuration).root();
        } catch (BackendRefusedException _) {
            return configuration.root();
        }
    }

    private DestructiveEffect effect(Path node, String text) {
        return new DestructiveEffect(
                state.id().target(), state.id().name(), "", DestructiveEffect.Kind.DELETE, node, text, List.of(), true);
    }
}
