package dev.trimtab.cli.feature.services;

import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.TopCommand;
import java.util.List;
import java.util.Map;

/** The commands of the feature {@code services}. */
public final class ServiceCommands implements FeatureCommands {
    static final Names SERVICES = new Names("/api/v1/services", "services/name");

    @Override
    public List<TopCommand> commands() {
        return List.of(Job.AUTOMATE.command(1, "services", ServicesCommand::of).noun("service"));
    }

    @Override
    public Map<String, List<Names>> names() {
        return Map.of(
                "services NAME",
                List.of(SERVICES),
                "services --enterprise",
                List.of(Names.TARGETS),
                "services --shared-target",
                List.of(Names.TARGETS));
    }
}
