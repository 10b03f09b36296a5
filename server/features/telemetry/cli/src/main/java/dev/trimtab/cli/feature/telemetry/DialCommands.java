package dev.trimtab.cli.feature.telemetry;

import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.TopCommand;
import java.util.List;

/** The commands of the feature {@code telemetry}. */
public final class DialCommands implements FeatureCommands {

    @Override
    public List<TopCommand> commands() {
        return List.of(Job.SEE.command(4, "dials", DialsCommand::new).noun("dial"));
    }
}
