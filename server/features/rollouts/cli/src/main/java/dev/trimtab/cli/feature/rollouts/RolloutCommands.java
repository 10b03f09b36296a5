package dev.trimtab.cli.feature.rollouts;

import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.TopCommand;
import java.util.List;
import java.util.Map;

/** The commands of the feature {@code rollouts}. */
public final class RolloutCommands implements FeatureCommands {
    static final Names BUNDLE_VERSIONS =
            new Names("/api/v1/targets/{target}/pick-list?path=/deployment[name={first}]/version", "values/value");
    static final Names DEPLOYMENTS = new Names("/api/v1/targets/{target}/data?path=/deployment&depth=1", "name");
    static final Names ROLLOUTS = new Names("/api/v1/rollouts", "rollouts/deployment");

    @Override
    public List<TopCommand> commands() {
        return List.of(Job.AUTOMATE.command(2, "rollouts", RolloutCommand::of).noun("rollout"));
    }

    @Override
    public Map<String, List<Names>> names() {
        return Map.of(
                "ROLLOUT",
                List.of(ROLLOUTS),
                "DEPLOYMENT",
                List.of(DEPLOYMENTS),
                "rollouts VERSION",
                List.of(BUNDLE_VERSIONS));
    }
}
