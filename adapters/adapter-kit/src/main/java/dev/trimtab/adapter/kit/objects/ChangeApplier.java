package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Delivery;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies the changes of an {@link ObjectsBackend}, and remembers for each target what was accepted and refused. Thread-safe. */
final class ChangeApplier {
    private static final Logger log = LoggerFactory.getLogger(ChangeApplier.class);

    private final SharedClient client;
    private final Ledgers ledgers;
    private final Storage storage;
    private final Recognizer recognizer;
    private final DriftPolicy drift;
    private final SystemsHealth health;
    private final WatchedSystems systems;
    private final Translators translators;
    private final Set<URI> forgotten;
    private final Map<TargetId, JsonNode> configurations = new ConcurrentHashMap<>();
    private final Map<TargetId, Map<URI, Recovery>> recoveries = new ConcurrentHashMap<>();

    /** What the systems that did not accept a target's last change were to hold, if that change was refused. */
    private final Map<TargetId, Map<URI, Attempt>> failed = new ConcurrentHashMap<>();

    private final Map<TargetId, RefusedChange> refused = new ConcurrentHashMap<>();

    /** The systems that got a part of a target's last change, if they converge in the background. */
    private final Map<TargetId, Set<URI>> assigned = new ConcurrentHashMap<>();

    private final Map<TargetId, ObjectDeliveries> deliveries = new ConcurrentHashMap<>();

    /** The targets whose next change is a correction. */
    private final Set<TargetId> correcting = ConcurrentHashMap.newKeySet();

    /**
     * What a system was to hold.
     *
     * @param sources needed if there are violations: then the objects do not show all that the configuration asks for
     */
    private record Attempt(
            Set<Path> refusedNodes,
            List<WantedObject> objects,
            List<Violation> violations,
            List<Translator.Source> sources) {

        /** Whether an earlier attempt has had all of these refusals. Others of its parts may have been mended since. */
        boolean repeats(@Nullable Attempt earlier) {
            if (earlier == null || refusedNodes.isEmpty()) {
                return equals(earlier);
            }
            return earlier.refusedNodes.containsAll(refusedNodes)
                    && objects.equals(earlier.objects.stream()
                            .filter(object -> refusedNodes.contains(object.origin()))
                            .toList())
                    && violations.equals(earlier.violations)
                    && sources.equals(earlier.sources);
        }
    }

    ChangeApplier(
            SharedClient client,
            Ledgers ledgers,
            Storage storage,
            Recognizer recognizer,
            DriftPolicy drift,
            SystemsHealth health,
            WatchedSystems systems,
            Translators translators,
            Set<URI> forgotten)
            throws IOException {
        this.client = client;
        this.ledgers = ledgers;
        this.storage = storage;
        this.recognizer = recognizer;
        this.drift = drift;
        this.health = health;
        this.systems = systems;
        this.translators = translators;
        this.forgotten = forgotten;
        for (TargetId target : ledgers.targets()) {
            recoveries.put(target, Recovery.of(ledgers.restored(target)));
        }
    }

    /** Returns the configuration that all systems of the target accepted last, or a missing node. */
    JsonNode accepted(TargetId target) {
        return configurations.getOrDefault(target, MissingNode.getInstance());
    }

    boolean hasAccepted(TargetId target) {
        return configurations.containsKey(target);
    }

    /** Takes a configuration that was accepted before a restart. */
    void restore(TargetId target, Configuration configuration) {
        configurations.put(target, configuration.json());
    }

    void remind(TargetId target, Map<URI, Recovery> earlier) {
        earlier.forEach(recoveries.computeIfAbsent(target, _ -> new TreeMap<>())::putIfAbsent);
    }

    void apply(TargetId target, Configuration configuration, ChangeInfo info, Executor executor)
            throws BackendException {
        drift.set(target, info.reportsDrift());
        drift.noteChange(
                target,
                info,
                client.convergesInBackground()
                        && systems.all().stream().anyMatch(one -> one.system().isUnfinished(target)));
        recognizer.configure(target, configuration.json());
        client.forTarget(target).configure(ConfigNode.root(configuration.json()));
        if (client.convergesInBackground()) {
            assign(target, configuration, info);
            return;
        }
        Translator.Translated translated = translators.of(target).translateChange(configuration.json());
        Map<URI, SystemContent> wanted = translated.wanted();
        noteCorrection(target, wanted);
        Map<URI, Attempt> before = failed.remove(target);
        RefusedChange previous = refused.remove(target);
        var stopped = new StoppedParts(translated.parts(), wanted, previous == null ? Map.of() : previous.wanted());
        var change = new Change(target, wanted, ledgers.of(target), health, systems::of, info, stopped);
        try {
            change.apply(recoveries.getOrDefault(target, new TreeMap<>()), client, executor);
        } catch (BackendUnavailableException e) {
            if (change.awaitsRead()) {
                var _ = sendSuspensions(target, change, wanted);
            }
            if (e.isUnfinished() && previous != null && before != null) {
                // The repetition of this change must still know which refusals are old.
                refused.put(target, previous);
                failed.put(target, before);
            }
            throw e;
        } catch (BackendRefusedException e) {
            boolean hasSuspended = sendSuspensions(target, change, wanted);
            Map<URI, Attempt> now = new HashMap<>();
            for (URI system : change.failed()) {
                SystemContent part = wanted.getOrDefault(system, SystemContent.NOTHING);
                Set<Path> nodes = change.refusedNodes(system);
                now.put(
                        system,
                        new Attempt(
                                nodes,
                                part.objects().stream()
                                        .filter(object -> nodes.isEmpty() || nodes.contains(object.origin()))
                                        .toList(),
                                part.violations(),
                                translated.sources().getOrDefault(system, List.of())));
            }
            failed.put(target, now);
            refused.put(target, new RefusedChange(wanted, change, ledgers.of(target)));
            throw new BackendRefusedException(
                    e.code(),
                    e.reason()
                            + (now.values().stream()
                                            .allMatch(one -> !one.refusedNodes().isEmpty())
                                    ? "; the other objects are applied"
                                    : "")
                            + (stopped.waiting().isEmpty() ? "" : "; its deletions wait")
                            + (hasSuspended ? "; its suspensions are in effect all the same" : ""),
                    before != null
                            && now.entrySet().stream()
                                    .allMatch(one -> one.getValue().repeats(before.get(one.getKey()))));
        }
        configurations.put(target, configuration.json());
        ledgers.forgetBackup(target);
    }

    /** Sends the suspensions of a change that has failed, also for the objects that it was to take over. Returns whether they are in effect now. */
    private boolean sendSuspensions(TargetId target, Change change, Map<URI, SystemContent> wanted) {
        ChangeSource source = recognizer.source(target);
        boolean isSent = change.suspend(source.configuration());
        boolean isComplete = true;
        for (URI system : change.failed()) {
            List<WantedObject> first = wanted.getOrDefault(system, SystemContent.NOTHING).objects().stream()
                    .filter(object -> !ledgers.hasWritten(target, object.key()))
                    .toList();
            try {
                if (!first.isEmpty() && client.decidesTakeOvers()) {
                    recognizer.require(target, system);
                    isSent |= client.forTarget(target).suspendBeforeTakeOver(system, first, source);
                }
            } catch (BackendException e) {
                isComplete = false;
                log.atWarn()
                        .addKeyValue("target", target)
                        .addKeyValue("reason", e.reason())
                        .log("suspensions not sent yet");
            }
        }
        return isSent && isComplete;
    }

    List<Path> suspend(TargetId target, Configuration withheld) throws BackendException {
        ConfigNode root = ConfigNode.root(withheld.json());
        SystemClient own = client.forTarget(target);
        Ledger ledger = ledgers.of(target);
        if (!hasAccepted(target)) {
            recognizer.configure(target, withheld.json());
            own.configure(root);
        }
        List<Path> suspended = new ArrayList<>();
        List<URI> failing = new ArrayList<>();
        for (URI system : ledger.presentSystems()) {
            List<Path> due = own.suspensions(ledger.settled(system), root);
            if (!due.isEmpty() && !systems.of(system).system().suspend(target, root)) {
                failing.add(system);
            }
            suspended.addAll(due);
        }
        if (!failing.isEmpty()) {
            throw new BackendUnavailableException("the suspensions are not in effect yet at " + failing);
        }
        return suspended;
    }

    /** An adapter in its own process has a current ledger. Any other has none after a restore, until it has accepted a configuration. */
    List<Path> suspend(TargetId target, Configuration restored, Set<Path> nodes) throws BackendException {
        if (hasAccepted(target)) {
            return suspend(target, restored);
        }
        ConfigNode root = ConfigNode.root(restored.json());
        SystemClient own = client.forTarget(target);
        own.configure(root);
        List<Path> suspended = new ArrayList<>();
        for (var system : translators.of(target).preview(restored.json()).entrySet()) {
            List<WantedObject> wanted = system.getValue().objects();
            if (wanted.stream()
                    .anyMatch(object ->
                            nodes.stream().anyMatch(node -> node.parent().contains(object.origin())))) {
                recognizer.require(target, system.getKey());
                suspended.addAll(own.suspendAsFound(system.getKey(), wanted, root, nodes));
            }
        }
        return suspended;
    }

    private void noteCorrection(TargetId target, Map<URI, SystemContent> wanted) {
        if (correcting.remove(target)
                && wanted.values().stream().allMatch(part -> part.violations().isEmpty())) {
            recoveries
                    .getOrDefault(target, Map.of())
                    .forEach((system, recovery) -> recovery.noteCorrection(key ->
                            !wanted.getOrDefault(system, SystemContent.NOTHING).has(key)));
        }
    }

    private void assign(TargetId target, Configuration configuration, ChangeInfo info)
            throws BackendUnavailableException {
        Map<URI, SystemContent> wanted = translators.of(target).translate(configuration.json());
        noteCorrection(target, wanted);
        deliveriesOf(target).accept(info.revision(), wanted, () -> {
            Set<URI> before = assigned.put(target, wanted.keySet());
            new Change(target, wanted, ledgers.of(target), health, systems::of, info, StoppedParts.NEVER)
                    .assign(
                            recoveries.getOrDefault(target, new TreeMap<>()),
                            before == null ? ledgers.of(target).knownSystems() : before);
        });
        configurations.put(target, configuration.json());
    }

    /** For each target, only one thread at a time may call this. */
    private ObjectDeliveries deliveriesOf(TargetId target) throws BackendUnavailableException {
        ObjectDeliveries known = deliveries.get(target);
        if (known == null) {
            known = new ObjectDeliveries(
                    target,
                    storage,
                    ledgers.of(target),
                    address -> systems.find(address)
                            .flatMap(watched -> watched.system().assignment(target)),
                    forgotten,
                    client.unverifiable());
            deliveries.put(target, known);
        }
        return known;
    }

    List<Delivery> deliveries(TargetId target) {
        ObjectDeliveries known = deliveries.get(target);
        return known == null ? List.of() : known.deliveries();
    }

    /** A system that cannot be read keeps its drift, and holds up no other. */
    void prepareCorrection(TargetId target) {
        correcting.add(target);
        for (URI system : ledgers.of(target).presentSystems()) {
            try {
                systems.of(system).system().compare(target);
            } catch (BackendException e) {
                health.checked(target, system, e);
            }
        }
    }

    List<Remark> remarks(TargetId target) {
        JsonNode accepted = accepted(target);
        List<Remark> translated = translators.of(target).remarks(accepted);
        RefusedChange change = refused.get(target);
        List<Remark> remarks = new ArrayList<>(
                change == null
                        ? translated
                        : change.correct(
                                translated, () -> translators.fresh(target).remarks(accepted)));
        Ledger ledger = ledgers.of(target);
        ledger.presentSystems()
                .forEach(system -> remarks.addAll(client.forTarget(target)
                        .remarks(system, () -> ledger.settled(system), ConfigNode.root(accepted))));
        remarks.addAll(drift.remarks(target));
        return remarks;
    }

    void release(TargetId target) {
        try {
            if (client.convergesInBackground()) {
                deliveriesOf(target).clear();
                deliveries.remove(target);
            }
            releaseSystems(target);
            drift.set(target, false);
            drift.takeCorrections(target);
        } catch (BackendUnavailableException e) {
            throw new UncheckedIOException(new IOException(e.reason(), e));
        }
    }

    private void releaseSystems(TargetId target) {
        Set<URI> concerned = new TreeSet<>(ledgers.of(target).knownSystems());
        systems.all().forEach(watched -> {
            if (watched.system().isUnfinished(target)) {
                concerned.add(watched.system().address());
            }
        });
        concerned.forEach(address -> {
            drift.forget(ledgers.of(target).present(address));
            systems.of(address).system().release(target);
        });
        translators.forget(target);
        recognizer.configure(target, null);
        configurations.remove(target);
        recoveries.getOrDefault(target, Map.of()).values().forEach(recovery -> recovery.discard(ledgers.of(target)));
        ledgers.of(target).save();
        recoveries.remove(target);
        ledgers.forgetBackup(target);
        failed.remove(target);
        refused.remove(target);
        assigned.remove(target);
        health.retain(target, Set.of());
    }

    void reassign(TargetId target, Configuration configuration) {
        try {
            assign(target, configuration, ChangeInfo.NONE);
        } catch (BackendUnavailableException e) {
            throw new UncheckedIOException(new IOException(e.reason(), e));
        }
    }
}
