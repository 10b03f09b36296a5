package dev.trimtab.core.candidate;

import com.google.common.base.Suppliers;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A command that waits for the committer.
 *
 * @param key the command's idempotency key with what it stands for
 * @param decoded its steps by target, with the model they were decoded by; a target that did not exist yet is left out
 * @param answers to the questions that its candidate asked before
 * @param examination of its destructive effects
 * @param abandoned whether nobody waits for the result any more
 * @param result gets the outcome, or a {@code FailureException}
 * @param parts gets what its candidate changes, before the result
 * @param dependencies gets the targets that a candidate with the renderer's output reads and changes
 * @param memory of the request that it is for
 * @param queuedAt as {@link System#nanoTime}
 */
public record PendingCommand(
        Command command,
        IdempotencyKey key,
        Map<TargetId, DecodedSteps> decoded,
        Answers answers,
        Examination examination,
        BooleanSupplier abandoned,
        CompletableFuture<Attempt> result,
        Stopwatch stopwatch,
        AtomicReference<Map<TargetId, Candidate.Part>> parts,
        Set<TargetId> dependencies,
        WorkingMemory memory,
        long queuedAt,
        Supplier<ListMultimap<TargetId, Operation>> byTarget) {
    /** A command that has not been built yet; called on the thread of its request. */
    public PendingCommand(
            Command command,
            IdempotencyKey key,
            Map<TargetId, DecodedSteps> decoded,
            Answers answers,
            Examination examination,
            BooleanSupplier abandoned,
            CompletableFuture<Attempt> result,
            Stopwatch stopwatch) {
        this(
                command,
                key,
                decoded,
                answers,
                examination,
                abandoned,
                result,
                stopwatch,
                new AtomicReference<>(Map.of()),
                ConcurrentHashMap.newKeySet(),
                WorkingMemory.OF_REQUEST.orElse(WorkingMemory.OF_SERVER),
                System.nanoTime(),
                Suppliers.memoize(() -> Multimaps.index(command.operations(), Operation::target)));
    }

    /** A command whose stages nobody looks at. */
    public PendingCommand(
            Command command,
            IdempotencyKey key,
            Map<TargetId, DecodedSteps> decoded,
            Answers answers,
            BooleanSupplier abandoned,
            CompletableFuture<Attempt> result) {
        this(command, key, decoded, answers, Examination.EXEMPT, abandoned, result, new Stopwatch());
    }

    /** The answer to a command that was not proposed in time. */
    public static final Failure GIVEN_UP = new Failure.Unavailable("the store", Duration.ofSeconds(1));

    /** Steps of one target in the order of the operations. */
    public record DecodedSteps(LoadedModel model, List<Step> steps) {}

    /** Answers the command if nobody waits for it any more; it must not be proposed then. */
    public boolean isGivenUp() {
        return abandoned.getAsBoolean() && giveUp();
    }

    /** Answers the command, which has not been proposed, that it will not be; false if it is answered already. */
    public boolean giveUp() {
        return result.completeExceptionally(GIVEN_UP.asException());
    }

    /** Whether both are the same request, sent twice. */
    public boolean repeats(PendingCommand other) {
        return !key.isNone()
                && key.text().equals(other.key.text())
                && command.principal()
                        .subject()
                        .equals(other.command.principal().subject());
    }

    /** Its operations on one target, in their order. */
    List<Operation> operations(TargetId target) {
        return byTarget.get().get(target);
    }
}
