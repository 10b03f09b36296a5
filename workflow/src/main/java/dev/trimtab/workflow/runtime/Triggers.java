package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.workflow.EventFilter;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.Schedule;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.MissedChanges.Missed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts workflows without anybody asking: after changes, by what backends report, and by time. Each of the three may have a thread of its own. */
final class Triggers {
    private static final Logger log = LoggerFactory.getLogger(Triggers.class);
    static final String SERVER = "server";

    private final WorkflowServices parts;
    private final Definitions definitions;
    private final Instances instances;
    private final Runner runner;
    private final StateTriggers ofState;
    private final MissedChanges missed;
    private boolean hasMissed;
    /** What was logged within the last minute: thousands of objects may have the same reason. */
    private final Cache<String, Boolean> said = CacheBuilder.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(1))
            .maximumSize(1000)
            .build();

    record Trigger(Workflow workflow, EventFilter filter) {
        boolean accepts(JsonNode event) {
            return filter.accepts(event, Map.of("settings", workflow.settings()));
        }
    }

    Triggers(WorkflowServices parts, Definitions definitions, Instances instances, Runner runner, Rights rights) {
        this.parts = parts;
        this.definitions = definitions;
        this.instances = instances;
        this.runner = runner;
        this.missed = new MissedChanges(parts.store());
        this.ofState = new StateTriggers(parts.targets(), instances, this, rights);
    }

    List<Trigger> ofChanges() {
        return all().stream().filter(trigger -> !trigger.filter().isOfState()).toList();
    }

    private List<Trigger> all() {
        return definitions.startable().stream()
                .flatMap(workflow ->
                        workflow.definition().triggers().stream().map(filter -> new Trigger(workflow, filter)))
                .toList();
    }

    /**
     * Starts what a transaction triggers, on behalf of who made it. A workflow's own changes do not start it: it would have no end.
     *
     * @param key gives the idempotency key of the transaction
     */
    synchronized void start(Changes.Events events, Supplier<String> key) {
        Transaction transaction = events.transaction();
        // Each workflow counts for itself, so that a second reading gives the same ids after others were added.
        Map<String, Integer> numbers = new HashMap<>();
        Supplier<Cause> causes = Suppliers.memoize(() -> cause(transaction, key.get())
                .inTrace(parts.traces().parentOf(transaction.index()).orElse(null)));
        for (Trigger trigger : ofChanges()) {
            String name = trigger.workflow().name();
            for (JsonNode event : events.at(trigger.filter().place(), trigger.workflow())) {
                String id = idPrefix(transaction.index()) + numbers.merge(name, 1, Integer::sum) + "-" + name;
                boolean isOwn = transaction
                        .principal()
                        .equals(trigger.workflow().principal().subject());
                Missed earlier = missed.find(name, event).map(Table.Row::value).orElse(null);
                if (earlier != null && !earlier.includes(event)) {
                    hasMissed |= missed.put(
                            isOwn
                                    ? earlier.thenOwn(event)
                                    : earlier.then(id, transaction.principal(), causes.get(), event));
                } else if (earlier == null && !isOwn && trigger.accepts(event)) {
                    start(trigger, id, transaction.principal(), event, causes.get(), List.of());
                }
            }
        }
    }

    /** Whether a change has been merged since the last call. It must not be handled again after its merged change has started an instance. */
    synchronized boolean takeHasMissed() {
        boolean had = hasMissed;
        hasMissed = false;
        return had;
    }

    /** Starts one more instance for each object that has changed while an instance was busy with it, once that instance has completed. */
    synchronized void pollMissed() {
        for (Table.Row<Missed> row : missed.all()) {
            Missed change = row.value();
            if (instances.holder(change.workflow(), change.key()).isPresent()) {
                continue;
            }
            boolean wasGivenUp = instances
                    .find(change.blocker())
                    .filter(kept -> kept.instance().state().status() != State.Status.COMPLETED)
                    .isPresent();
            Optional<Trigger> trigger = ofChanges().stream()
                    .filter(one -> one.workflow().name().equals(change.workflow())
                            && one.filter().place().equals(change.place()))
                    .filter(one -> !wasGivenUp && !change.isVoid() && one.accepts(change.event()))
                    .findFirst();
            trigger.ifPresent(one ->
                    start(one, change.id(), change.by(), change.event(), change.cause(), List.of(row.removal())));
            // A start has removed or renewed the record. Without one, the change is dropped.
            missed.find(change.workflow(), change.event())
                    .filter(left -> left.record().version() == row.record().version())
                    .ifPresent(left -> instances.commit(List.of(left.removal())));
        }
    }

    /** How the ids of the instances begin that a transaction triggers. */
    static String idPrefix(long transaction) {
        return "t" + transaction + "-";
    }

    /** What has led to a transaction: a person, or an instance and whatever led to that. */
    private Cause cause(Transaction transaction, String key) {
        return instances
                .find(InstanceExecutor.instanceOf(key))
                .map(Instances.Kept::instance)
                .filter(instance -> Workflow.subject(instance.workflow()).equals(transaction.principal())
                        || instance.cause().isOfStepOf(transaction.principal()))
                .map(Cause::of)
                .orElseGet(() -> Cause.by(transaction.author()));
    }

    /**
     * Nothing happens if there is an instance of that id. If there is one for the same object, a change waits for its end.
     *
     * @param also is committed together with the instance
     */
    private void start(Trigger trigger, String id, String by, JsonNode event, Cause cause, List<RecordChange> also) {
        String name = trigger.workflow().name();
        if (cause.isLoopFor(name)) {
            say(
                    name,
                    "the workflows " + new TreeSet<>(cause.workflows().keySet())
                            + " trigger each other; the loop is stopped after " + Cause.ROUNDS_MAX + " rounds");
            return;
        }
        try {
            Instance instance =
                    runner.create(new Runner.Start(id, name, trigger.workflow().version(), by, event, cause));
            boolean isOfState = trigger.filter().isOfState();
            if (isOfState || instance.key().isEmpty()) {
                instance = instance.about(object(event), isOfState);
            }
            if (isPaused() && instance.ended() == null) {
                instance =
                        instance.paused(Instance.Pause.ofRestore(parts.clock().instant()));
            }
            List<RecordChange> changes = new ArrayList<>(instances.creation(instance));
            changes.addAll(also);
            if (runner.begin(id, changes) || instances.find(id).isPresent()) {
                return;
            }
            if (isOfState) {
                say(name, "an instance for the same object still runs, or has failed");
                return;
            }
            String blocker = instances.holder(name, instance.key()).orElse("");
            if (blocker.startsWith(idPrefix(event.path("transaction").asLong()))) {
                return; // the same transaction has started that instance
            }
            hasMissed = true;
            if (!missed.put(
                    new Missed(id, name, trigger.filter().place(), instance.key(), blocker, by, cause, event))) {
                say(
                        name,
                        "the changes that wait for running instances take " + (MissedChanges.BYTES_MAX >> 20) + " MB");
            }
        } catch (ProblemException e) {
            say(name, e.problem().toString());
        } catch (FailureException e) {
            if (Problems.isPassing(e.failure())) {
                throw e;
            }
            say(name, e.failure().message()); // what is too large stays so, and the others must not wait for it
        }
    }

    private boolean isPaused() {
        return LastRestore.pauses(parts.store(), Workflows.TRIGGERS);
    }

    private void say(String workflow, String reason) {
        if (said.asMap().putIfAbsent(workflow + " " + reason, true) == null) {
            log.atWarn()
                    .addKeyValue("workflow", workflow)
                    .addKeyValue("reason", reason)
                    .log("a workflow cannot be started");
        }
    }

    /** Starts what something that a backend reports triggers. */
    void start(Trigger trigger, JsonNode event) {
        start(trigger, runner.newId(), SERVER, event, Cause.by(SERVER), List.of());
    }

    /** Names what an event is about. */
    static String object(JsonNode event) {
        return event.path("target").asText() + " " + event.path("path").asText();
    }

    /** Starts the workflows whose time has come. One that fails does not hold up the others. */
    void pollSchedules() {
        RuntimeException failure = null;
        for (Workflow workflow : definitions.startable()) {
            try {
                if (workflow.definition().schedule() != null && !isPaused()) {
                    lookAtTime(workflow);
                }
            } catch (RuntimeException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Starts the workflows that the state of backends triggers. */
    void pollState() {
        if (isPaused()) {
            return;
        }
        ofState.look(
                all().stream().filter(trigger -> trigger.filter().isOfState()).toList(),
                parts.clock().instant());
    }

    private void lookAtTime(Workflow workflow) {
        Schedule schedule = Objects.requireNonNull(workflow.definition().schedule());
        Instant now = parts.clock().instant();
        Instant due = instances.due(workflow.name(), schedule).orElse(null);
        if (due == null) {
            instances.commit(List.of(instances.dueAt(workflow.name(), schedule, schedule.next(now))));
        } else if (!due.isAfter(now)) {
            RecordChange next = instances.dueAt(workflow.name(), schedule, schedule.next(now));
            String id = workflow.name() + "-" + due.getEpochSecond();
            if (!runner.begin(
                    id,
                    Stream.concat(Stream.of(next), creation(workflow, id, due).stream())
                            .toList())) {
                instances.commit(List.of(next)); // the one before still runs, and is about the same object
            }
        }
    }

    private List<RecordChange> creation(Workflow workflow, String id, Instant due) {
        try {
            var input = JsonNodeFactory.instance.objectNode().put("time", due.toString());
            return instances.creation(
                    runner.create(new Runner.Start(id, workflow.name(), workflow.version(), SERVER, input)));
        } catch (ProblemException e) {
            say(workflow.name(), e.problem().toString());
        } catch (FailureException e) {
            if (Problems.isPassing(e.failure())) {
                throw e;
            }
            say(workflow.name(), e.failure().message());
        }
        return List.of();
    }
}
