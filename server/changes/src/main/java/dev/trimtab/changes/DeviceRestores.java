package dev.trimtab.changes;

import dev.trimtab.changes.view.DeviceTimes;
import dev.trimtab.changes.view.DeviceViews;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Selector;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.archive.Restore;
import dev.trimtab.southbound.backend.ReadOnlyBackend;
import dev.trimtab.southbound.control.BackendController;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.records.ManagementPolicy;
import dev.trimtab.southbound.service.PriorImports;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the change that gives devices archived versions. It reads and archives them, and changes nothing. It needs the rights of an import, since no
 * read rule filters what is compared. Thread-safe. Source: ADR 202.
 */
record DeviceRestores(Kernel kernel, DeviceViews devices) {
    private static final int LISTED_MAX = 50;
    private static final int DEVICES_AT_ONCE = 20;

    /** A change that is on its way to a device gets this long to arrive. */
    private static final Duration ARRIVAL = Duration.ofSeconds(5);

    /** The way of one device. */
    private record Planned(TargetId target, Way way, boolean isPlaceFound) {}

    /** Finds the way of one device. Its source is another target if it replaces that one, and the time is null for the last configuration. */
    Way of(Principal principal, TargetId target, TargetId source, @Nullable Instant time, Path place) {
        Planned planned = plan(principal, target, source, time, place);
        requireFound(List.of(planned), place);
        return planned.way();
    }

    /** Finds the way of all selected devices. One device that cannot go back refuses it, since a site would be left half restored. */
    Way of(Principal principal, Selector selector, Instant time, Path place) {
        Map<Boolean, List<TargetId>> byArchive = kernel.reads().select(principal, selector).stream()
                .filter(target -> !target.equals(TargetId.SYSTEM))
                .collect(Collectors.partitioningBy(new DeviceTimes(devices)::isArchived));
        List<Planned> all = byArchive.getOrDefault(true, List.of()).stream()
                .gather(Gatherers.mapConcurrent(DEVICES_AT_ONCE, target -> {
                    try {
                        return plan(principal, target, target, time, place);
                    } catch (FailureException e) {
                        throw e.failure() instanceof Failure.Denied ? e : leftOut(target, e);
                    }
                }))
                .toList();
        if (all.isEmpty()) {
            throw new Failure.NotFound("selector '" + selector + "' matches no device with an archive").asException();
        }
        requireFound(all, place);
        var whole = new Way(
                new HashMap<>(),
                Map.of(),
                new ArrayList<>(),
                new ArrayList<>(),
                new ArrayList<>(),
                new HashSet<>(),
                new ArrayList<>(kernel.reads().warnings(principal, selector)),
                "back to " + time.truncatedTo(ChronoUnit.SECONDS));
        Way.named(byArchive.getOrDefault(false, List.of()).stream(), LISTED_MAX)
                .ifPresent(names -> whole.warnings().add("these targets have no archive, and are skipped: " + names));
        for (Planned one : all) {
            whole.expected().putAll(one.way().expected());
            whole.imports().addAll(one.way().imports());
            whole.operations().addAll(one.way().operations());
            whole.effects().addAll(one.way().effects());
            whole.reversible().addAll(one.way().reversible());
            one.way().warnings().forEach(warning -> whole.warnings().add(one.target() + ": " + warning));
        }
        return whole;
    }

    private static FailureException leftOut(TargetId target, FailureException cause) {
        return new Failure.FailedPrecondition("no device is restored, because " + target + " cannot be: "
                        + cause.failure().message() + ". To leave it out, add trimtab/name!=" + target
                        + " to the selector")
                .asException();
    }

    private static void requireFound(List<Planned> all, Path place) {
        if (all.stream().noneMatch(Planned::isPlaceFound)) {
            throw new Failure.NotFound(place + " names an entry that exists neither now nor in that version")
                    .asException();
        }
    }

    private Planned plan(Principal principal, TargetId target, TargetId source, @Nullable Instant time, Path place) {
        VisibleTarget reader = whole(principal, target);
        TargetSnapshot present = reader.view().snapshot();
        var _ = PathResolver.exists(present.model(), place); // refuses a node that the model lacks
        BackendController device = writable(present);
        TargetSnapshot ofSource = whole(principal, source).view().snapshot();
        boolean isSpare = !source.equals(target);
        Spare.requireSameModel(ofSource, present);
        // An edit that no version has yet would be taken back without a trace.
        var _ = devices.backends().driftAndArchive(target);
        DeviceTimes.Chosen chosen = new DeviceTimes(devices).choose(ofSource, time, present);
        Optional<Spare> spare =
                isSpare && place.isRoot() ? Optional.of(new Spare(kernel, ofSource, target)) : Optional.empty();
        ArchivedDevice then =
                spare.map(one -> one.withoutServices(chosen.device())).orElse(chosen.device());
        // A secret that is copied to another device can be read there.
        PolicyDecision secrets =
                kernel.authorizer().decide(principal, isSpare ? Action.REVEAL : Action.ROLLBACK, source);
        Claims claims = new ClaimIndex(kernel.transactions()).of(present);
        Restore restore = Restore.of(
                present,
                claims,
                device.imports().discover(present).beside(claims, present),
                device.records(),
                new Restore.Wanted(
                        then,
                        chosen.isOfOtherLogin() && !isSpare,
                        place,
                        node -> !reader.visibility().visible(node.instance().path())
                                || ((node.isSecret() || node.instance().schema().isSecretList())
                                        && !secrets.allows(node.instance().path()))));
        List<Operation> operations = Stream.concat(
                        restore.edits().stream().map(edit -> Operation.of(target, edit)),
                        spare.stream().flatMap(one -> one.operations().stream()))
                .toList();
        List<String> warnings = new ArrayList<>(chosen.remarks());
        warnings.addAll(warnings(restore, then, present));
        if (operations.isEmpty()) {
            warnings.add("there is nothing " + (warnings.isEmpty() ? "" : "else ") + "to restore from the version of "
                    + then.time());
        }
        var first = new PriorImports.Import(
                target,
                present.revision(),
                Lineage.importFrom(device.id().name()),
                restore.imported(),
                ManagementPolicy.of(device.connection()).correctsDrift());
        List<DestructiveEffect> effects = new ArrayList<>(restore.effects());
        if (isSpare && !operations.isEmpty() && answers(ofSource)) {
            effects.add(new DestructiveEffect(
                    target,
                    device.id().name(),
                    "",
                    DestructiveEffect.Kind.INTERRUPT,
                    Path.ROOT,
                    "gives " + target + " the configuration and the addresses of " + source
                            + ", which still answers. Check that " + source + " is the device to be replaced"));
        }
        var way = new Way(
                Map.of(target, present.revision()),
                spare.isPresent() && !restore.edits().isEmpty()
                        ? Map.of(target, Lineage.NONE.with(Lineage.Mark.REPLACES, true))
                        : Map.of(),
                first.operations().isEmpty() ? List.of() : List.of(first),
                operations,
                effects,
                reversible(restore.effects(), present),
                warnings,
                (isSpare ? "replaces " + source + ", with its version of " : "back to the version of ")
                        + then.time().truncatedTo(ChronoUnit.SECONDS));
        return new Planned(target, way, restore.isPlaceFound());
    }

    private boolean answers(TargetSnapshot configuration) {
        return devices.backends()
                .archived(configuration.target())
                .flatMap(BackendController::drivers)
                .filter(drivers -> drivers.answers(configuration))
                .isPresent();
    }

    /** An undo gives an account back as it is now, unless the device hides a part of it or shows only a hash. */
    private Set<DestructiveEffect> reversible(List<DestructiveEffect> effects, TargetSnapshot present) {
        if (effects.isEmpty()) {
            return Set.of();
        }
        return devices.archive().at(present, Instant.MAX, present.served()).stream()
                .flatMap(now -> effects.stream()
                        .filter(effect ->
                                now.skipped().stream().noneMatch(one -> Nodes.overlap(one.path(), effect.path()))))
                .collect(Collectors.toSet());
    }

    private VisibleTarget whole(Principal principal, TargetId target) {
        VisibleTarget reader = kernel.reads().readToChangeAll(principal, target);
        if (!reader.isWhole()) {
            throw new Failure.Denied(principal.subject() + " may not read all of target " + target).asException();
        }
        return reader;
    }

    /** The import would take a change that has not arrived for drift, and remove it. */
    private BackendController writable(TargetSnapshot present) {
        TargetId target = present.target();
        if (devices.backends().isObserved(target)) {
            throw ReadOnlyBackend.refusal(target);
        }
        BackendController device = devices.backends()
                .archived(target)
                .orElseThrow(() -> new Failure.FailedPrecondition("target " + target
                                + " has no device, so it can only be restored to a revision, and not to a time")
                        .asException());
        if (!device.hold().isOn() && !hasConfirmed(device, present)) {
            try {
                var _ = devices.backends()
                        .awaitResults(present.transaction(), Map.of(target, present.revision()), ARRIVAL);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
        if (device.hold().isOn() || !hasConfirmed(device, present)) {
            throw new Failure.FailedPrecondition("the device of target " + target
                            + (device.hold().isOn() ? " is held" : " has not confirmed its configuration")
                            + "; see 'trimtab targets " + target + "'")
                    .asException();
        }
        return device;
    }

    private static boolean hasConfirmed(BackendController device, TargetSnapshot present) {
        return device.confirmed()
                .filter(one -> one.revision().equals(present.revision()))
                .isPresent();
    }

    private static List<String> warnings(Restore restore, ArchivedDevice then, TargetSnapshot present) {
        SchemaNode root = present.model().root();
        Function<Collection<Path>, Optional<String>> names = paths -> Way.named(
                paths.stream().map(path -> SecretKeys.masked(root, path)).distinct(), LISTED_MAX);
        List<String> warnings = new ArrayList<>();
        names.apply(restore.managed()).ifPresent(paths -> warnings.add("Trimtab manages this from then on: " + paths));
        names.apply(restore.ofServices())
                .ifPresent(paths -> warnings.add("this is left to the services that own it: " + paths
                        + ". If the device lacks their values, run 'trimtab drift " + present.target()
                        + " --correct'"));
        Set<Path> restless = then.skipped().stream()
                .filter(DeviceVersion.Skipped::isRestless)
                .map(DeviceVersion.Skipped::path)
                .collect(Collectors.toSet());
        names.apply(restore.edits().stream()
                        .map(Edit::path)
                        .filter(restless::contains)
                        .toList())
                .ifPresent(paths -> warnings.add(
                        "this seems to change by itself, and is restored because you have named it: " + paths));
        restore.unrestored()
                .asMap()
                .forEach((reason, nodes) -> names.apply(nodes)
                        .ifPresent(paths -> warnings.add(
                                reason.equals(DeviceVersion.Skipped.RESTLESS_REASON)
                                        ? "this differs and is not restored, because " + reason + ": " + paths
                                                + ". To restore such a value, give its path to 'trimtab go-back'"
                                        : "this cannot be restored, because " + reason + ": " + paths)));
        return warnings;
    }
}
