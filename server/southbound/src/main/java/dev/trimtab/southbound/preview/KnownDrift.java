package dev.trimtab.southbound.preview;

import com.google.common.base.Ascii;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.plan.OwnEntries;
import dev.trimtab.southbound.records.ChangeLog;
import dev.trimtab.southbound.records.ManagementPolicy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the values of others that a change overwrites, from the last comparison of one backend. It reads no backend. Source: ADR 168. */
record KnownDrift(BackendController backend, Drift drift) {
    private static final int VALUE_MAX = 80;

    /** Empty where no change can overwrite anybody: nothing of others is known, or the backend gets no changes. */
    static Optional<KnownDrift> of(BackendController backend) {
        return backend.findings()
                .flatMap(found -> found.last().drift())
                .filter(drift -> (drift.count() > 0 && !corrects(backend))
                        || !drift.additions().isEmpty())
                .filter(_ ->
                        !backend.connection().isObserved() && !backend.hold().isOn())
                .map(drift -> new KnownDrift(backend, drift));
    }

    /** Whether the policy would overwrite the drift anyway. */
    private static boolean corrects(BackendController backend) {
        return ManagementPolicy.of(backend.connection()).correctsDrift();
    }

    List<DestructiveEffect> overwrittenBy(TargetSnapshot before, TargetSnapshot after, Lineage lineage) {
        if (lineage.is(Lineage.Mark.KEEPS_DRIFT)
                || lineage.isImportAt(backend.id().name())) {
            return List.of();
        }
        return Stream.concat(
                        corrects(backend) ? Stream.empty() : ofDrift(before, after, lineage),
                        ofAdditions(before, after))
                .toList();
    }

    /** Returns an effect for each value that others have added to an entry of ours which the change deletes. */
    private Stream<DestructiveEffect> ofAdditions(TargetSnapshot before, TargetSnapshot after) {
        Map<Path, Boolean> isOwn = new HashMap<>();
        Predicate<Path> goesWhole = entry -> isOwn.computeIfAbsent(
                entry,
                _ -> backend.drivers().stream()
                        .anyMatch(drivers -> new OwnEntries(
                                        drivers.parts().context().state(), before)
                                .contains(entry, Long.MAX_VALUE)));
        return drift.additions().stream()
                .map(Edit::path)
                .filter(added -> before.model().equals(after.model())
                        && Nodes.isKnown(before.model(), added)
                        && Nodes.at(before, added).isEmpty()
                        && Nodes.entityAround(before.model(), added)
                                .filter(entry -> before.read(entry.id()).isPresent()
                                        && after.read(entry.id()).isEmpty())
                                .filter(entry -> goesWhole.test(entry.path()))
                                .isPresent())
                .map(added -> effect(
                        before,
                        added,
                        "deletes " + before.masked(added.toString()) + ", which somebody has added at the backend"));
    }

    private Stream<DestructiveEffect> ofDrift(TargetSnapshot before, TargetSnapshot after, Lineage lineage) {
        return Stream.concat(
                        drift.edits().stream()
                                .filter(edit -> !drift.leftovers().contains(edit.path())
                                        && Nodes.isKnown(before.model(), edit.path())
                                        && Drift.isAsGiven(edit, before)),
                        drift.unfit().stream())
                .filter(edit -> !lineage.merged().contains(edit.path()))
                .filter(edit -> edit.before() != null
                        || !drift.hasLostMost()) // values that a reset has removed are no colleague's deletion
                .flatMap(edit -> Nodes.instance(before.model(), edit.path())
                        .filter(at -> !isNeverSent(edit, at)
                                && overwrites(edit, at, before, after)
                                && !isOverwrittenAlready(at, before))
                        .map(at -> effect(edit, at, before))
                        .stream());
    }

    /** Whether an earlier change has overwritten a drifted value already. The drift still has that value until the comparison after the change. */
    private boolean isOverwrittenAlready(Instance at, TargetSnapshot before) {
        ChangeLog log = backend.log();
        return log.before(before.target(), before.transaction() + 1)
                .takeWhile(change -> log.transaction(change.transaction())
                        .filter(one -> one.time().isAfter(drift.checked()))
                        .isPresent())
                .filter(change -> !change.lineage().is(Lineage.Mark.KEEPS_DRIFT) && !change.isImportAt(backend.id()))
                .anyMatch(change ->
                        change.edits().stream().anyMatch(edit -> edit.path().equals(at.path())));
    }

    /** Whether an edit is never sent. Delivery writes nothing into an entry that somebody has deleted at a device. */
    private boolean isNeverSent(Edit difference, Instance at) {
        return difference.before() == null && at.isEntry() && backend.isDevice();
    }

    /** Whether a change overwrites a drifted value. It does not if it sets the value that the backend has already. */
    private static boolean overwrites(Edit difference, Instance at, TargetSnapshot before, TargetSnapshot after) {
        if (UserOrder.isList(at)) {
            return UserOrder.movesEntries(before, after, at.path());
        }
        return !UserOrder.isSame(
                        before.read(at.id()).orElse(null), after.read(at.id()).orElse(null))
                && !Nodes.json(after, at.path()).equals(Optional.ofNullable(difference.before()));
    }

    private DestructiveEffect effect(Edit difference, Instance at, TargetSnapshot before) {
        String place = before.masked(at.path().toString());
        String value = difference.before();
        String text;
        if (value == null) {
            text = "writes " + place + ", which somebody has deleted at the backend";
        } else if (Nodes.isValue(at.schema())
                && !at.schema().hasSecrets()
                && !HeldSecrets.mayBeIn(at.schema(), value)) {
            text = "overwrites " + place + ", which somebody has set to " + Ascii.truncate(value, VALUE_MAX, "...")
                    + " at the backend";
        } else {
            text = "overwrites " + place + ", which somebody has changed at the backend";
        }
        return effect(before, at.path(), text);
    }

    private DestructiveEffect effect(TargetSnapshot before, Path place, String text) {
        return new DestructiveEffect(
                before.target(), backend.id().name(), "", DestructiveEffect.Kind.OVERWRITE, place, text);
    }
}
