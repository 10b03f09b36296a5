package dev.trimtab.cli.feature.loops;

import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.TopCommand;
import java.util.List;
import java.util.Map;

/** The commands of the feature {@code loops}. */
public final class LoopCommands implements FeatureCommands {
    static final Names LOOPS = new Names("/api/v1/loops", "loops/name");

    @Override
    public List<TopCommand> commands() {
        return List.of(Job.AUTOMATE.command(4, "loops", LoopsCommand::of).noun("loop"));
    }

    @Override
    public Map<String, List<Names>> names() {
        return Map.of("LOOP", List.of(LOOPS), "loops ID", List.of(Names.REQUESTS));
    }
}
