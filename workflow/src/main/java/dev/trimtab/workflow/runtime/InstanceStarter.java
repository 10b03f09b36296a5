package dev.trimtab.workflow.runtime;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.hash.Hashing;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.workflow.Engine;
import dev.trimtab.workflow.ProblemException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Starts instances for users, or makes dry runs of them. Thread-safe. */
public final class InstanceStarter {
    private static final int KEY_CHARS_MAX = 200;
    private static final int KEYED_ID_CHARS = 20;

    private final WorkflowServices parts;
    private final Workflows workflows;
    private final WorkflowAccess access;
    private final Instances instances;
    private final Runner runner;

    InstanceStarter(
            WorkflowServices parts, Workflows workflows, WorkflowAccess access, Instances instances, Runner runner) {
        this.parts = parts;
        this.workflows = workflows;
        this.access = access;
        this.instances = instances;
        this.runner = runner;
    }

    /**
     * Starts an instance.
     *
     * @param version null for the newest that can be started
     * @throws FailureException with {@code FailedPrecondition} if there is an instance for the same object
     */
    public Instance start(
            Principal principal, String name, @Nullable String version, JsonNode input, WriteTerms terms) {
        return start(runner.newId(), principal, name, version, input, terms);
    }

    /** Starts an instance whose commits have only the consent of their own steps. */
    public Instance start(Principal principal, String name, @Nullable String version, JsonNode input) {
        return start(principal, name, version, input, WriteTerms.NONE);
    }

    /**
     * Starts an instance once, however often the request is repeated. The key counts for one subject, as long as the instance is kept.
     *
     * @return the instance as it is now; empty if the key stands for another workflow, version or input
     */
    public Optional<Instance> startOnce(
            String key, Principal principal, String name, @Nullable String version, JsonNode input, WriteTerms terms) {

        String id = keyedId(principal, key);
        try {
            if (instances.find(id).isEmpty()) {
                return Optional.of(start(id, principal, name, version, input, terms));
            }
        } catch (FailureException e) {
            if (instances.find(id).isEmpty()) { // otherwise a concurrent request with the same key came first
                throw e;
            }
        }
        return Optional.of(workflows.require(principal, id))
                .filter(earlier -> earlier.workflow().equals(name)
                        && (version == null || earlier.version().equals(version))
                        && instances.hasInput(earlier, input));
    }

    /** Whether an idempotency key has started an instance that is still kept. */
    public boolean hasStarted(Principal principal, String key) {
        return instances.find(keyedId(principal, key)).isPresent();
    }

    /** The id of the instance that an idempotency key starts. */
    public static String keyedId(Principal principal, String key) {
        if (key.length() > KEY_CHARS_MAX) {
            throw new Failure.Malformed(Path.ROOT, "an idempotency key has at most " + KEY_CHARS_MAX + " characters")
                    .asException();
        }
        return Hashing.sha256()
                .hashString(principal.subject() + "\n" + key, StandardCharsets.UTF_8)
                .toString()
                .substring(0, KEYED_ID_CHARS);
    }

    private Instance start(
            String id, Principal principal, String name, @Nullable String version, JsonNode input, WriteTerms terms) {
        Workflow workflow = access.startable(principal, name, version);
        parts.library().guards().forEach(guard -> guard.checkInput(principal, name, input));
        return start(
                id,
                workflow,
                Cause.by(principal.actor()).startedBy(principal, false).on(terms),
                input,
                null);
    }

    /** Starts an instance that takes no step until somebody resumes it. */
    public Instance startPaused(Principal principal, String name, JsonNode input, Instance.Pause pause) {
        return start(
                runner.newId(),
                access.startable(principal, name, null),
                Cause.by(principal.actor()).startedBy(principal, false),
                input,
                pause);
    }

    /** Starts an instance that commits a principal's own change in their name. That needs no right to the workflow. */
    public Instance startForAuthor(String key, Principal principal, String name, JsonNode input, WriteTerms terms) {
        return start(
                keyedId(principal, key),
                access.forAuthor(principal, name),
                cause(key, principal).startedBy(principal, true).on(terms),
                input,
                null);
    }

    /** The deferred change of a step has the cause of that step, so that a loop of triggers is noticed. */
    private Cause cause(String key, Principal author) {
        return instances
                .find(InstanceExecutor.instanceOf(key))
                .map(Instances.Kept::instance)
                .filter(instance -> author.method().equals(Workflow.METHOD)
                        && author.subject().equals(Workflow.subject(instance.workflow())))
                .map(Cause::of)
                .orElseGet(() -> Cause.by(author.actor()));
    }

    private Instance start(String id, Workflow workflow, Cause cause, JsonNode input, Instance.@Nullable Pause pause) {
        String name = workflow.name();
        requireBounded(input);
        var start = new Runner.Start(id, name, workflow.version(), cause.requester(), input, cause);
        Instance instance;
        try {
            instance = runner.create(start).paused(pause);
        } catch (ProblemException e) {
            throw new Failure.Malformed(Path.ROOT, e.problem().toString()).asException();
        }
        if (!runner.begin(instance.id(), instances.creation(instance))) {
            throw new Failure.FailedPrecondition("an instance of " + name + " is about '" + instance.key()
                            + "' already; wait until it has ended")
                    .asException();
        }
        return instance;
    }

    /** A dry run of {@link #start}. */
    public Workflows.Plan plan(Principal principal, String name, @Nullable String version, JsonNode input) {
        Workflow workflow = access.startable(principal, name, version);
        requireBounded(input);
        try {
            workflow.definition().requireInput(input);
        } catch (ProblemException e) {
            throw new Failure.Malformed(Path.ROOT, e.problem().toString()).asException();
        }
        var facts = new Engine.Facts("dry-run", parts.clock().instant(), principal.subject(), workflow.settings());
        var engine = new Engine(workflow.definition(), facts);
        return new DryRun(parts, workflow, engine, principal.subject(), runner).play(input, principal);
    }

    /** Throws unless {@code principal} may start the newest version of a workflow. */
    public void requireStartable(Principal principal, String name) {
        access.startable(principal, name, null);
    }

    private static void requireBounded(JsonNode input) {
        if (input.toString().length() > Instances.BYTES_MAX) {
            throw new Failure.Malformed(Path.ROOT, "the input is too large: " + Instances.TOO_LARGE).asException();
        }
    }
}
