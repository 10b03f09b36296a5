package dev.trimtab.cli.feature.alarms;

import dev.trimtab.cli.grammar.FeatureCommands;
import dev.trimtab.cli.grammar.Job;
import dev.trimtab.cli.grammar.Names;
import dev.trimtab.cli.grammar.TopCommand;
import java.util.List;
import java.util.Map;

/** The commands of the feature {@code alarms}. */
public final class AlarmCommands implements FeatureCommands {
    static final Names ALARMS = new Names("/api/v1/alarms", "alarms/id");
    static final Names SHELVED_ALARMS = new Names("/api/v1/alarms?shelved=true", "alarms/id");

    @Override
    public List<TopCommand> commands() {
        return List.of(
                Job.SEE.command(1, "status", StatusCommand::new),
                Job.SEE.command(3, "alarms", AlarmsCommand::of).noun("alarm"));
    }

    @Override
    public Map<String, List<Names>> names() {
        return Map.of("ALARM", List.of(ALARMS), "alarms unshelve ALARM", List.of(SHELVED_ALARMS));
    }
}
