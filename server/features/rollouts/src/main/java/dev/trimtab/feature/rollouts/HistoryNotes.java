package dev.trimtab.feature.rollouts;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.feature.rollouts.health.HealthReport;
import dev.trimtab.feature.rollouts.health.Verification;
import dev.trimtab.timeline.StagedChanges;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.WorkflowRun;
import dev.trimtab.workflow.runtime.Workflows;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Describes rollouts and their verifications for the history. */
record HistoryNotes(Workflows workflows, Verifications verifications, ReadService reads) implements StagedChanges {
    private static final Set<String> WORKFLOWS =
            Set.of(Rollouts.WORKFLOW, Rollouts.OF_CHANGES, Rollouts.OF_UNDOS, "rolling-change");

    private static final Pattern ID = Pattern.compile("(?<=rollout|rollouts undo) [0-9a-f]{10,20}\\b");

    @Override
    public Optional<Note> of(Principal reader, WorkflowRun run) {
        // The edits of a bundle's rollout mostly pin clusters and release them again.
        String heading = run.workflow().equals(Rollouts.WORKFLOW) ? "Rollout: " : "";
        Optional<Instance> instance = workflows
                .anyInstance(run.id())
                .filter(one -> Progress.isRollout(one) && one.by().equals(run.by()));
        if (instance.isEmpty()) {
            return Optional.of(
                            new Note(Optional.empty(), Optional.empty(), heading, Optional.empty(), Stand.UNKNOWN, ""))
                    .filter(_ -> WORKFLOWS.contains(run.workflow()));
        }
        var progress = new Progress(instance.get());
        Optional<Progress> shown = Optional.of(progress).filter(_ -> workflows.isVisible(reader, instance.get()));
        return Optional.of(new Note(
                Optional.of(instance.get().started()),
                shown.map(one -> one.isOfBundle()
                        ? one.title()
                        : one.instance().state().input().path("comment").asText()),
                heading,
                shown.map(_ -> "/rollouts/" + run.id()),
                switch (progress.status()) {
                    case SCHEDULED, RUNNING, PAUSED, GOING_BACK -> Stand.RUNNING;
                    case FAILED, ABORTED -> progress.hasUnconfirmedUndo() ? Stand.NOT_UNDONE : Stand.STOPPED;
                    case ROLLED_BACK -> Stand.UNDONE;
                    case COMPLETED, CATCHING_UP -> Stand.UNKNOWN;
                },
                shown.flatMap(Progress::message).orElse("")));
    }

    @Override
    public Optional<String> loss(Principal reader, long transaction) {
        return verifications.find(transaction).flatMap(new HealthReport(reads, reader)::firstLoss);
    }

    @Override
    public Optional<List<String>> passedWithout(Principal reader, long transaction) {
        return verifications
                .find(transaction)
                .filter(result -> result.outcome() == Verification.Outcome.PASSED)
                .map(result -> new HealthReport(reads, reader).blindSpots(result.blindSpots(), result.changed()));
    }

    @Override
    public String withoutIds(String text) {
        return ID.matcher(text).replaceAll("");
    }
}
