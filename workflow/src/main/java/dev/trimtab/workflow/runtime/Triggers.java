package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.backup.LastRestore;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.workflow.EventFilter;
import dev.trimtab.workflow.ProblemException;
import dev.trimtab.workflow.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    void start(Changes.Events events, Supplier<String> key) {
        Transaction transaction = events.transaction();
        // Each workflow counts for itself, so that a second reading gives the same ids after others were added.
        Map<String, Integer> numbers = new HashMap<>();
        Supplier<Cause> causes = Suppliers.memoize(() -> cause(transaction, key.get()));
        for (Trigger trigger : ofChanges()) {
            String name = trigger.workflow().name();
            for (JsonNode event : events.at(trigger.filter().place(), trigger.workflow())) {
                String id = idPrefix(transaction.index()) + numbers.merge(name, 1, Integer::sum) + "-" + name;
                boolean isOwn = transaction
                        .principal()
                        .equals(trigger.workflow().principal().subject());
                if (isOwn || !trigger.accepts(event)) {
                    continue;
                }
                Cause cause = causes.get();
                if (cause.isLoopFor(name)) {
                    say(
                            name,
                            "the workflows " + new TreeSet<>(cause.workflows().keySet())
                                    + " trigger each other; the loop is stopped after " + Cause.ROUNDS_MAX + " rounds");
                } else {
                    start(trigger, id, transaction.principal(), event, cause);
                }
            }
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
                .filter(instance -> Workflow.subject(instance.workflow()).equals(transaction.principal()))
                .map(Cause::of)
                .orElseGet(() -> Cause.by(transaction.author()));
    }

    /** Nothing happens if there is an instance of that id, or one for the same object. */
    private void start(Trigger trigger, String id, String by, JsonNode event, Cause cause) {
        String name = trigger.workflow().name();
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
            if (!runner.begin(id, instances.creation(instance))
                    && instances.find(id).isEmpty()) {
                say(name, "an instance for the same object still runs, or has failed");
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
        start(trigger, runner.newId(), SERVER, event, Cause.by(SERVER));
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
