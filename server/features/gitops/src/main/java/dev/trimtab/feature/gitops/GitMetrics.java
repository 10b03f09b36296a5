package dev.trimtab.feature.gitops;

import dev.trimtab.feature.gitops.control.GitOps;
import dev.trimtab.feature.gitops.repository.RepositoryController;
import dev.trimtab.instruments.metrics.Samples;
import java.util.function.Consumer;

/** How the Git repositories are. */
public record GitMetrics(GitOps gitOps) implements Consumer<Samples> {
    @Override
    public void accept(Samples samples) {
        Samples.Family errors = samples.gauge("git_error", "1 while a repository has an error", "repository");
        Samples.Family alerts =
                samples.gauge("git_latch_alerts", "Latched leaves that somebody has to look at", "repository");
        for (RepositoryController repository : gitOps.controllers()) {
            errors.add(repository.state().has("last-error") ? 1 : 0, repository.subject());
            alerts.add(repository.alerts(), repository.subject());
        }
    }
}
