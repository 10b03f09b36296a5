package dev.trimtab.cli.feature.sims;

import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.TopCommand;
import java.util.List;
import java.util.Map;

/** The commands of the feature {@code sims}. */
public final class SimCommands implements FeatureCommands {
    static final Names DEVICE_GROUPS =
            new Names("/api/v1/targets/{target}/data?path=/site&fields=device-group", "device-group/device-group-id");
    static final Names SIM_CARDS =
            new Names("/api/v1/targets/{target}/data?path=/site&fields=sim-card", "sim-card/sim-id");
    static final Names SITES = new Names("/api/v1/targets/{target}/data?path=/site&depth=1", "site-id");

    @Override
    public List<TopCommand> commands() {
        return List.of(Job.CHANGE.command(8, "sims", SimsCommand::of).noun("sim"));
    }

    @Override
    public Map<String, List<Names>> names() {
        return Map.of(
                "sims CARD", List.of(SIM_CARDS), "sims GROUP", List.of(DEVICE_GROUPS), "sims SITE", List.of(SITES));
    }
}
