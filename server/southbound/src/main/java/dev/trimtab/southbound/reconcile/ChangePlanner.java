package dev.trimtab.southbound.reconcile;

import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendChange.Reminder;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.Inspection;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.Basis;
import dev.trimtab.southbound.diff.ChangeParts;
import dev.trimtab.southbound.diff.DeviceMemory;
import dev.trimtab.southbound.diff.DeviceReads;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.SharedDeviceDiff;
import dev.trimtab.southbound.diff.StaleNodes;
import dev.trimtab.southbound.state.Observation;
import dev.trimtab.southbound.state.SystemsBehind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Decides which operations bring one backend to a configuration: a shared device, an exclusive device, or an adapter. */
final class ChangePlanner {
    private final BackendContext context;
    private final ConnectionSettings connection;
    private final SentRevisions held;
    private final LateSets lateSets;
    private final Backend backend;
    private final long term;
    private final BackendState state;

    /**
     * A change for the backend.
     *
     * @param from the configurations of which the backend may have something
     * @param places where the change writes or deletes
     * @param removed the nodes that the backend must lack afterwards
     * @param leftBehind the entries that it does not delete
     * @param reads what was read of the backend so far
     */
    record Plan(
            BackendChange change,
            List<TargetSnapshot> from,
            List<Path> places,
            List<Path> removed,
            Map<Path, LeftBehind> leftBehind,
            DeviceReads reads) {
        boolean isWhole() {
            return places.contains(Path.ROOT);
        }
    }

    ChangePlanner(BackendContext context, Backend backend, long term, BackendState state) {
        this.context = context;
        this.connection = context.connection();
        this.held = context.held();
        this.lateSets = context.lateSets();
        this.backend = backend;
        this.term = term;
        this.state = state;
    }

    /** The change for the waiting steps, which name every path at which the backend differs. */
    Plan following(TargetSnapshot intended, Backlog.Waiting waiting)
            throws BackendRefusedException, BackendUnavailableException {
        TargetSnapshot from = Objects.requireNonNull(state.applied);
        return difference(
                List.of(from),
                intended,
                waiting.steps().stream()
                        .filter(step -> step.revision().compareTo(from.revision()) > 0)
                        .flatMap(step -> step.touched().stream())
                        .toList());
    }

    /** The change when it is not known what changed, or which changes reached the backend. */
    Plan catchingUp(TargetSnapshot intended, Backlog.Waiting waiting, Instant now)
            throws BackendRefusedException, BackendUnavailableException {
        Inspection inspection = backend.inspection().orElse(null);
        if (waiting.whole() && inspection != null) {
            inspection.prepareCorrection();
        }
        TargetSnapshot applied = state.applied;
        // An adapter inside the server keeps no configuration from one session to the next.
        boolean hasBase = applied != null
                || (!context.correctsDrift()
                        && connection.adapter() == null
                        && held.confirmed().isPresent());
        if (waiting.whole() || !hasBase) {
            return whole(intended, waiting.whole());
        }
        List<TargetSnapshot> from = distinct(applied == null ? held.snapshots() : List.of(applied), lateSets.due(now));
        boolean isInDoubt = state.hasFailed || from.size() > 1;
        if (from.stream().anyMatch(one -> !one.model().equals(intended.model()))
                || (isInDoubt && connection.exclusive() && isAdapter())) { // it may have lost its files
            return whole(intended, false);
        }
        return difference(
                from,
                intended,
                from.stream()
                        .flatMap(one -> Difference.paths(one, intended).stream())
                        .toList());
    }

    /** @param isCorrection whether it corrects drift, and so deletes what others have added at strict paths */
    private Plan whole(TargetSnapshot intended, boolean isCorrection)
            throws BackendRefusedException, BackendUnavailableException {
        List<TargetSnapshot> from = distinct(held.snapshots(), lateSets.remembered());
        var reads = new DeviceReads(backend);
        if (!connection.exclusive()) {
            return plan(SharedDeviceDiff.whole(from, intended, basis(intended, isCorrection), reads), from, reads);
        }
        BackendChange change = Difference.whole(term, intended);
        if (isAdapter()) {
            return plan(change.with(Difference.reminder(term, intended, held.snapshots())));
        }
        // A NETCONF device is replaced by a comparison with what it shows.
        List<Path> hidden = context.memory().paths(DeviceMemory.Kind.HIDDEN).stream()
                .filter(path -> Nodes.isKnown(intended.model(), path)
                        && Nodes.at(intended, path).isEmpty())
                .toList();
        List<Path> removed = from.stream()
                .flatMap(one -> StaleNodes.of(one, intended, Path.ROOT).stream())
                .map(node -> node.instance().path())
                .filter(path -> Nodes.at(intended, path).isEmpty())
                .distinct()
                .toList();
        return new Plan(
                new BackendChange(term, hidden, change.replacements(), List.of()),
                from,
                List.of(Path.ROOT),
                removed,
                Map.of(),
                reads);
    }

    /** @param touched paths of every edit from one of {@code from} to {@code intended} */
    private Plan difference(List<TargetSnapshot> from, TargetSnapshot intended, List<Path> touched)
            throws BackendRefusedException, BackendUnavailableException {
        var reads = new DeviceReads(backend);
        if (!connection.exclusive()) {
            return plan(SharedDeviceDiff.between(from, intended, basis(intended, false), touched, reads), from, reads);
        }
        BackendChange change = Difference.between(term, from, intended, touched);
        if (isAdapter()) {
            return plan(change.with(Reminder.OF_DIFFERENCE));
        }
        List<Path> places = Stream.concat(
                        change.deletes().stream(),
                        change.replacements().stream().map(BackendChange.Replacement::path))
                .toList();
        return new Plan(Difference.forDevice(change, from, intended), from, places, change.deletes(), Map.of(), reads);
    }

    /** The Sets that a change is sent as. An adapter would carry each part out as the whole configuration, so it never gets parts. */
    List<BackendChange> parts(BackendChange change, TargetSnapshot intended) throws BackendUnavailableException {
        ConnectionSettings.Messages messages = connection.messages();
        return messages.sendInParts() && !isAdapter()
                ? ChangeParts.of(change, intended.model(), messages.bytesMax(), backend.encoding())
                : List.of(change);
    }

    boolean isAdapter() throws BackendUnavailableException {
        return SystemsBehind.areToldWith(Observation.modules(backend));
    }

    private Basis basis(TargetSnapshot intended, boolean isCorrection) throws BackendUnavailableException {
        return new Basis(
                distinct(held.snapshots(), lateSets.remembered()),
                held.confirmed(),
                context.claimsOn(intended),
                context.prior(),
                context.memory(),
                isCorrection ? connection.drift().strictPaths() : List.of());
    }

    private Plan plan(SharedDeviceDiff diff, List<TargetSnapshot> from, DeviceReads reads) {
        return new Plan(diff.change(term), from, diff.places(), diff.removed(), diff.leftBehind(), reads);
    }

    private Plan plan(BackendChange ofAdapter) {
        return new Plan(ofAdapter, List.of(), List.of(), List.of(), Map.of(), new DeviceReads(backend));
    }

    private static List<TargetSnapshot> distinct(List<TargetSnapshot> some, List<TargetSnapshot> more) {
        Map<Revision, TargetSnapshot> all = new TreeMap<>();
        Stream.concat(some.stream(), more.stream()).forEach(one -> all.putIfAbsent(one.revision(), one));
        return List.copyOf(all.values());
    }
}
