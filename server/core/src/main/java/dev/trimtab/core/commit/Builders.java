package dev.trimtab.core.commit;

import dev.trimtab.core.admission.AdmissionChain;
import dev.trimtab.core.candidate.Attempt;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.core.candidate.CandidateBuilder;
import dev.trimtab.core.candidate.Catalogs;
import dev.trimtab.core.candidate.Mistakes;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.UnansweredException;
import dev.trimtab.core.candidate.WorkingTrees;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Objection;
import dev.trimtab.core.command.RecordChangedException;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The threads that build candidates; they are no virtual ones, which would let nobody else run while a large change is built. */
final class Builders {
    private final Catalogs catalogs;
    private final WorkingTrees trees;
    private final InstantSource clock;
    private final ExecutorService threads = Executors.newCachedThreadPool(
            Thread.ofPlatform().daemon().name("trimtab-builder-", 1).factory());

    private final AdmissionChain admission;

    Builders(Catalogs catalogs, WorkingTrees trees, AdmissionChain admission, InstantSource clock) {
        this.admission = admission;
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
            pending.stopwatch().begun();
            NormalizedNode system =
                    trees.require(TargetId.SYSTEM).baseSnapshot().root();
            Candidate candidate = candidate(pending, system);
            Instant now = clock.instant();
            AdmissionChain.Decision decision = admission.decide(candidate, system, now);
            Optional<Objection> objection = Objection.deciding(decision.objections());
            if (objection.isPresent() && !pending.command().dryRun()) {
                return reply(Reply.of(pending, new Attempt.Objected(objection.get())));
            }
            pending.parts().set(candidate.parts());
            boolean onlySupersedes = !candidate.changesAnything()
                    && decision.records().stream().anyMatch(one -> one.value().isPresent());
            if (!pending.command().dryRun() && (candidate.changesAnything() || onlySupersedes)) {
                Optional<Map<TargetId, Lineage>> examined =
                        pending.examination().admit(candidate, decision.source());
                if (examined.isEmpty()) {
                    pending.result().complete(new Attempt.Unexamined());
                    return Optional.empty();
                }
                pending.stopwatch().validated();
                return Optional.of(Built.of(candidate, examined.get(), decision.records(), now));
            }
            return reply(Reply.of(
                    pending,
                    new Attempt.Done(new CommitResult(0, now, candidate.changes())
                            .withObjections(decision.objections())
                            .withNotices(
                                    onlySupersedes
                                                    && pending.command()
                                                                    .principal()
                                                                    .proposal()
                                                            == null
                                            ? candidate
                                                    .notices()
                                                    .withWarning(
                                                            "no value changes, but this write supersedes a change that still waits")
                                            : candidate.notices()))));
        } catch (UnansweredException e) {
            pending.result().complete(new Attempt.Unanswered(e.questions()));
            return Optional.empty();
        } catch (RecordChangedException e) {
            return reply(Reply.of(pending, new Attempt.RecordChanged(e)));
        } catch (FailureException e) {
            return reply(Reply.failed(pending, e));
        } catch (RuntimeException | Error e) {
            return reply(Reply.failed(pending, new Failure.Internal(e).asException()));
        }
    }

    /** The dry run of a migration with an invalid result also names the rules that it would break, so that its author learns all at once. */
    private Candidate candidate(PendingCommand pending, @Nullable NormalizedNode system) {
        var builder = new CandidateBuilder(catalogs, trees, pending);
        try {
            return builder.build().withoutIdle();
        } catch (MistakesException invalid) {
            if (!pending.command().dryRun() || !builder.migrates()) {
                throw invalid;
            }
            Mistakes later = Mistakes.tolerated(pending.command());
            Candidate asFarAsPossible = new CandidateBuilder(catalogs, trees, pending, later).build();
            Set<Mistake> all = new LinkedHashSet<>(invalid.mistakes());
            all.addAll(later.broken());
            all.addAll(admission.brokenRules(asFarAsPossible, system, clock.instant()));
            throw new MistakesException(invalid.failure(), List.copyOf(all));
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
