package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.CandidateBuilder;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.UnansweredException;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The threads that build candidates; they are no virtual ones, which would let nobody else run while a large change is built. */
final class Builders {
    private final Catalogs catalogs;
    private final WorkingTrees trees;
    private final InstantSource clock;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("trimtab-builder-", 1).factory());

    Builders(Catalogs catalogs, WorkingTrees trees, InstantSource clock) {
        this.catalogs = catalogs;
        this.trees = trees;
        this.clock = clock;
    }

    ExecutorService threads() {
        return threads;
    }

    /** Builds one command on top of what is stacked; gives nothing where the command is answered with that, as a dry run is. */
    Optional<Finished> build(PendingCommand pending) {
        try {
            if (pending.isGivenUp()) {
                return Optional.empty();
            }
            Candidate candidate =
                    new CandidateBuilder(catalogs, trees, pending).build().withoutIdle();
            if (!pending.command().dryRun() && candidate.changesAnything()) {
                return Optional.of(Built.of(candidate, clock.instant()));
            }
            return reply(Reply.of(pending, new CommitResult(0, clock.instant(), candidate.changes())));
        } catch (UnansweredException e) {
            pending.result().completeExceptionally(e);
            return Optional.empty();
        } catch (FailureException e) {
            return reply(Reply.failed(pending, e));
        } catch (RuntimeException | Error e) {
            return reply(Reply.failed(pending, new Failure.Internal(e).asException()));
        }
    }

    /** A dry run promises nothing, and waits for nothing. */
    private static Optional<Finished> reply(Reply reply) {
        if (reply.pending().command().dryRun()) {
            reply.give();
            return Optional.empty();
        }
        return Optional.of(reply);
    }
}
