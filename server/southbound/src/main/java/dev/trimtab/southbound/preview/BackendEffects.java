package dev.trimtab.southbound.preview;

import com.google.common.collect.Streams;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Migrated;
import dev.trimtab.core.command.Notices;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.EffectSource;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.MigrationNote;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Remark;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.driver.Drivers;
import dev.trimtab.southbound.driver.EffectQuery;
import dev.trimtab.southbound.observe.DeviceLosses;
import dev.trimtab.southbound.observe.Observed;
import dev.trimtab.southbound.observe.ReportedDrift;
import dev.trimtab.southbound.proxy.ProxyEffects;
import dev.trimtab.southbound.records.ManagementPolicy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Asks all adapters of a target what a change destroys or leaves without effect. One that cannot be asked is named as such. Thread-safe. */
public final class BackendEffects implements EffectSource {
    /** An adapter inside the server starts anew with each change of its target's settings. */
    private static final Duration START_WAIT = Duration.ofSeconds(10);

    private final Targets targets;
    private final ProxyEffects proxies;
    private final Function<TargetId, List<BackendController>> controllers;

    public BackendEffects(Targets targets, Function<TargetId, List<BackendController>> controllers) {
        this.targets = targets;
        this.proxies = new ProxyEffects(targets);
        this.controllers = controllers;
    }

    @Override
    public boolean mayHaveEffects(TargetId target) {
        return target.equals(TargetId.SYSTEM)
                || (!targets.backends(target).isEmpty()
                        && controllers.apply(target).stream()
                                .anyMatch(one -> one.adapter().mayHaveEffects()
                                        || KnownDrift.of(one).isPresent()));
    }

    @Override
    public boolean mayHaveEffects(TargetSnapshot before, TargetSnapshot after, TargetChange change) {
        return controllers.apply(before.target()).stream().anyMatch(one -> writesToDevice(one, change.lineage()))
                && DeviceLosses.of(
                                before,
                                after,
                                change.edits().stream()
                                        .filter(TargetChange::mayDelete)
                                        .map(Edit::path)
                                        .toList())
                        .mayNeedConsent();
    }

    /** A backend that has never answered may be an adapter, so delivery examines its changes. */
    private static boolean writesToDevice(BackendController backend, Lineage lineage) {
        return backend.isDevice()
                && backend.drivers().isPresent()
                && backend.status().contact() != null
                && !backend.connection().isObserved()
                && !lineage.isImportAt(backend.id().name());
    }

    private static List<DestructiveEffect> atDevice(
            BackendController backend, TargetSnapshot before, TargetSnapshot after, Lineage lineage) {
        Drivers drivers = backend.drivers().orElse(null);
        try {
            return drivers != null && writesToDevice(backend, lineage)
                    ? drivers.effects(before, after, lineage)
                    : List.of();
        } catch (BackendUnavailableException e) {
            return List.of(new DestructiveEffect(
                    before.target(),
                    backend.id().name(),
                    "",
                    DestructiveEffect.Kind.UNKNOWN,
                    Path.ROOT,
                    "cannot tell yet what the change deletes at the device: " + e.getMessage(),
                    List.of(),
                    true));
        }
    }

    @Override
    public boolean decidesTakeOvers(TargetId target, String backend) {
        return controllers.apply(target).stream()
                .anyMatch(
                        one -> one.id().name().equals(backend) && one.adapter().decidesTakeOvers());
    }

    @Override
    public boolean hasUnknownBackend(TargetId target) {
        if (targets.backends(target).isEmpty()) {
            return false;
        }
        List<BackendController> all = controllers.apply(target);
        return all.isEmpty()
                || all.stream()
                        .anyMatch(one ->
                                one.status().contact() == null || one.drivers().isEmpty());
    }

    @Override
    public List<DestructiveEffect> ofChange(TargetSnapshot before, TargetSnapshot after, Lineage lineage) {
        if (before.target().equals(TargetId.SYSTEM)) {
            return Stream.concat(
                            proxies.of(before, after).stream(),
                            new PolicyEffects(controllers).of(before, after).stream())
                    .toList();
        }
        return controllers.apply(before.target()).stream()
                .filter(backend -> backend.drivers()
                        .filter(one -> one.onlyReleases(lineage))
                        .isEmpty())
                .filter(backend ->
                        lineage.isUndo() || !lineage.isImportAt(backend.id().name())) // the backend has that already
                .flatMap(backend -> Streams.concat(
                        atDevice(backend, before, after, lineage).stream(),
                        ask(backend, before, after, lineage.isUndo(), lineage.is(Lineage.Mark.TIMED)).stream(),
                        KnownDrift.of(backend).stream()
                                .flatMap(drift -> drift.overwrittenBy(before, after, lineage).stream())))
                .toList();
    }

    /** An adapter knows one model at a time. So it is asked only what the loss of whole entries destroys in the present model. */
    @Override
    public List<DestructiveEffect> ofMigration(TargetId target, Migrated migration, Lineage lineage) {
        TargetSnapshot present = targets.require(target).snapshot();
        return controllers.apply(target).stream()
                .filter(one ->
                        one.adapter().mayHaveEffects() && !one.connection().isObserved())
                .flatMap(
                        one -> Stream.concat(
                                ask(one, present, withoutLostEntries(present, migration), lineage.isUndo(), false)
                                        .stream()
                                        .filter(effect -> effect.kind() != DestructiveEffect.Kind.UNKNOWN),
                                Stream.of(
                                        new DestructiveEffect(
                                                target,
                                                one.id().name(),
                                                "",
                                                DestructiveEffect.Kind.UNKNOWN,
                                                Path.ROOT,
                                                "not all effects at the adapter are known before the migration; Trimtab examines them before the delivery"))))
                .toList();
    }

    /** Removes the entries of which a migration loses every value, unless it brings new values that may take their place. */
    private static TargetSnapshot withoutLostEntries(TargetSnapshot present, Migrated migration) {
        if (!migration.from().equals(present.model().id())
                || migration.isWhole()
                || !migration.edits().isEmpty()
                || migration.notes().stream().anyMatch(note -> note.kind() == MigrationNote.Kind.INVENTED)) {
            return present;
        }
        Map<Path, Long> lost = migration.notes().stream()
                .filter(note -> note.kind() == MigrationNote.Kind.LOST)
                .flatMap(note -> Stream.ofNullable(note.from()))
                .distinct()
                .flatMap(value -> Stream.iterate(value, path -> !path.isRoot(), Path::parent))
                .collect(Collectors.groupingBy(path -> path, Collectors.counting()));
        Set<Path> entries = lost.keySet().stream()
                .filter(path -> Nodes.at(present, path).stream()
                        .anyMatch(one -> Nodes.isEntity(one.instance())
                                && lost.getOrDefault(path, 0L) >= Nodes.leaves(one.node())))
                .collect(Collectors.toSet());
        return Nodes.written(
                present,
                entries.stream()
                        .filter(entry -> !Nodes.isWithin(entry.parent(), entries))
                        .<Edit>map(entry -> new Edit.Delete(entry, "{}"))
                        .toList());
    }

    @Override
    public List<DestructiveEffect> ofPromisedUndo(TargetSnapshot before, TargetChange change) {
        return controllers.apply(before.target()).stream()
                .filter(backend ->
                        !backend.connection().isObserved() && !backend.hold().isOn())
                .flatMap(backend -> backend.drivers().stream()
                        .flatMap(drivers -> drivers.unrestorable(change, before).stream())
                        .map(place -> new DestructiveEffect(
                                before.target(),
                                backend.id().name(),
                                "",
                                DestructiveEffect.Kind.NO_UNDO,
                                place,
                                "the automatic undo cannot give back what the device has at "
                                        + SecretKeys.masked(before.model().root(), place))))
                .toList();
    }

    @Override
    public List<DestructiveEffect> ofRemoval(TargetSnapshot present, boolean isUndo, boolean isUnconfirmed) {
        return controllers.apply(present.target()).stream()
                .filter(backend -> backend.connection().deletesOnRemoval())
                // The adapter still has what a waiting change has removed from the configuration.
                .flatMap(backend -> Stream.concat(
                                Stream.of(present),
                                backend
                                        .confirmed()
                                        .filter(given -> given.model().equals(present.model())
                                                && !given.revision().equals(present.revision()))
                                        .stream())
                        .flatMap(held -> ask(backend, held, null, isUndo, isUnconfirmed).stream()))
                .distinct()
                .toList();
    }

    /** The effects of the changes that a backend has not confirmed yet. */
    public static List<DestructiveEffect> ofWaiting(BackendController backend, TargetSnapshot present) {
        return Stream.concat(
                        backend.confirmed().filter(given -> given.model().equals(present.model())).stream()
                                .flatMap(given -> ask(backend, given, present, false, false).stream()),
                        backend.drivers().stream().flatMap(drivers -> drivers.heldBack(present).stream()))
                .distinct()
                .toList();
    }

    @Override
    public List<Overwrite> overwrites(TargetId target, Map<TargetId, TargetChange> changes) {
        if (BackendPreviews.connects(changes, target)) {
            return unknown("the same change sets the backend's settings; commit those first");
        }
        if (targets.backends(target).isEmpty() || !BackendPreviews.writes(changes, target)) {
            return List.of();
        }
        TargetChange change = Objects.requireNonNull(changes.get(target));
        TargetSnapshot present = targets.require(target).snapshot();
        List<BackendController> all = controllers.apply(target);
        if (change.migrated().isPresent() || all.isEmpty()) {
            return unknown(all.isEmpty() ? "the backend is not connected yet" : "a migration is not compared");
        }
        return all.stream()
                .filter(one -> !one.connection().isObserved()
                        && !change.lineage().isImportAt(one.id().name()))
                .flatMap(one -> overwrites(one, change, present).stream())
                .toList();
    }

    private static List<Overwrite> overwrites(BackendController backend, TargetChange change, TargetSnapshot present) {
        if (backend.hold().reason().isPresent()) {
            return unknown("the backend is held");
        }
        if (change.edits().stream().anyMatch(edit -> VisibleEdits.isPlaceholder(present.model(), edit))) {
            return unknown("the change has secrets that a dry run does not show");
        }
        if (backend.isDevice() && ManagementPolicy.of(backend.connection()).writesUnread()) {
            return unknown("the device is not read, since read-back is off");
        }
        Optional<List<BackendPreview>> planned = backend.drivers().flatMap(one -> one.planned(change, present));
        if (planned.isEmpty()) {
            List<Overwrite> drift = driftInTheWay(backend, change, present);
            return drift.isEmpty() ? foreignInTheWay(backend, change, present) : drift;
        }
        return planned.get().stream()
                .flatMap(preview -> preview.outcome() == BackendPreview.Outcome.CHANGE
                        ? preview.conflicts().stream()
                                .map(one -> new Overwrite(one.path(), BackendPreviews.values(one)))
                        : unknown(preview.text()).stream())
                .toList();
    }

    /** Returns an adapter's drift at the changed nodes. It stands for the conflicts, which an adapter's preview does not name. */
    private static List<Overwrite> driftInTheWay(
            BackendController adapter, TargetChange change, TargetSnapshot present) {
        return switch (adapter.questions().observe(adapter.confirmed().orElse(present))) {
            case Observed.Unknown failed -> unknown(failed.reason());
            case Observed.Compared found ->
                Stream.concat(found.differences().map(Edit::path), found.unknown().stream())
                        .filter(path -> change.edits().stream().anyMatch(edit -> Nodes.overlap(edit.path(), path)))
                        .map(path -> new Overwrite(
                                path,
                                "the backend differs, or does not show it; see 'trimtab drift " + present.target()
                                        + "'"))
                        .toList();
        };
    }

    /** Returns the objects that others have made at an adapter's systems where the change adds nodes. They do not show as drift. */
    private static List<Overwrite> foreignInTheWay(
            BackendController adapter, TargetChange change, TargetSnapshot present) {
        List<Path> added = change.edits().stream()
                .filter(edit -> edit.before() == null)
                .map(Edit::path)
                .toList();
        if (added.isEmpty()) {
            return List.of();
        }
        return switch (adapter.questions().observeProposed(Nodes.edited(present, change.edits()))) {
            case Observed.Unknown failed -> unknown(failed.reason());
            case Observed.Compared found ->
                found.differences()
                        .filter(edit -> !ReportedDrift.isAbsence(edit)
                                && added.stream().anyMatch(one -> one.contains(edit.path())))
                        .map(edit -> new Overwrite(edit.path(), "the backend has this already, with other values"))
                        .toList();
        };
    }

    private static List<Overwrite> unknown(String reason) {
        return List.of(new Overwrite(null, reason));
    }

    @Override
    public boolean isHeld(TargetId target) {
        return !targets.backends(target).isEmpty()
                && controllers.apply(target).stream().anyMatch(one -> one.hold().isOn());
    }

    @Override
    public boolean mayHaveNotices(TargetId target) {
        return !targets.backends(target).isEmpty()
                && controllers.apply(target).stream()
                        .anyMatch(one -> one.adapter().mayBeAdapter());
    }

    @Override
    public Notices notices(TargetSnapshot before, TargetSnapshot after, boolean isUndo) {
        TargetId target = before.target();
        List<String> warnings = new ArrayList<>();
        List<Notices.Ineffective> ineffective = new ArrayList<>();
        for (BackendController controller : controllers.apply(target)) {
            Backend.Forecast forecast = controller.adapter().mayBeAdapter()
                    ? forecast(controller, before, after, isUndo)
                    : Backend.Forecast.NONE;
            forecast.warnings().forEach(text -> warnings.add(target + ": " + text));
            if (forecast.remarks().stream().anyMatch(Remark::awaitsAttach)) {
                warnings.add(
                        target
                                + ": Attached devices get this change when they attach again. Until then, their sessions last as they are.");
            }
            forecast.remarks().stream()
                    .filter(one -> !one.awaitsAttach())
                    .forEach(one -> ineffective.add(new Notices.Ineffective(
                            target, one.path(), one.status().word(), one.reason(), one.enforced())));
        }
        return new Notices(warnings, List.of(), ineffective);
    }

    /**
     * Returns the adapters' forecast. The reason of a failure is left out, since it may name what the caller may not read. The backend's
     * state has it.
     */
    private static Backend.Forecast forecast(
            BackendController controller, TargetSnapshot before, TargetSnapshot after, boolean isUndo) {
        try {
            return controller.adapter().awaitAdapter(START_WAIT).forecast(before, after, isUndo);
        } catch (BackendRefusedException | BackendUnavailableException _) {
            return new Backend.Forecast(
                    List.of(), List.of("An adapter gives no answer, so it is not known which values will be applied."));
        }
    }

    private static List<DestructiveEffect> ask(
            BackendController controller,
            TargetSnapshot before,
            @Nullable TargetSnapshot after,
            boolean isUndo,
            boolean isUnconfirmed) {
        if (!controller.adapter().mayHaveEffects()) {
            return List.of();
        }
        String name = controller.id().name();
        try {
            EffectQuery query = controller.adapter().awaitAdapter(START_WAIT);
            Backend.Features features = query.backend().features();
            if (!features.hasEffects()) {
                return List.of();
            }
            List<Backend.SystemEffect> effects = query.of(before, after, isUndo);
            boolean isKeptBack = features.needsConfirmation(effects);
            String when = isKeptBack
                    ? "; this backend gets the whole change only after the confirmation"
                    : "; this waits for the confirmation";
            return effects.stream()
                    .map(one -> one.at(controller.id())
                            .saying(one.text()
                                    + (isUnconfirmed
                                                    && (isKeptBack || one.kind().isDeferrable())
                                            ? when
                                            : "")))
                    .toList();
        } catch (BackendRefusedException | BackendUnavailableException e) {
            String text = "cannot tell what the change destroys: " + e.getMessage();
            // No delivery follows the removal of a target, so nothing could hold that deletion back later.
            return List.of(
                    after == null
                            ? new DestructiveEffect(
                                    before.target(),
                                    name,
                                    "",
                                    DestructiveEffect.Kind.DELETE,
                                    Path.ROOT,
                                    "deletes all that the adapter has made, and " + text)
                            : new DestructiveEffect(
                                    before.target(), name, "", DestructiveEffect.Kind.UNKNOWN, Path.ROOT, text));
        }
    }
}
