package dev.trimtab.cli.feature.gitops;

import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.TopCommand;
import java.util.List;
import java.util.Map;

/** The commands of the feature {@code gitops}. */
public final class GitCommands implements FeatureCommands {
    static final Names REPOSITORIES = new Names("/api/v1/repositories", "repositories/name");

    @Override
    public List<TopCommand> commands() {
        return List.of(
                Job.GIT.command(1, "export", ExportCommand::new),
                Job.GIT.command(2, "plan", PlanCommand::new),
                Job.GIT.command(3, "git", GitCommand::of).noun("repositories", "repository"),
                Job.GIT.command(5, "seal", SealCommand::new),
                Job.GIT.command(6, "recover", RecoverCommand::new));
    }

    @Override
    public Map<String, List<Names>> names() {
        return Map.of("git NAME", List.of(REPOSITORIES));
    }
}
