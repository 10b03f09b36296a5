package dev.trimtab.cli.feature.alarms;

import dev.trimtab.cli.text.Lines;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.contract.alarms.AlarmDto;
import dev.trimtab.contract.alarms.AlarmsDto;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The alarm list for people. */
final class AlarmText {
    private static final int BENEATH_MAX = 5;
    private static final String INDENT = " ".repeat(10);

    private AlarmText() {}

    /** Such as {@code 1 critical, 2 minor, 1 shelved}; empty for none. */
    static String counts(AlarmsDto list) {
        return Plain.of(list.counts().entrySet().stream()
                .filter(count -> count.getValue() > 0)
                .map(count -> count.getValue() + " " + count.getKey())
                .toList());
    }

    /** The lines, or a sentence if there are none. */
    static List<String> list(AlarmsDto list, boolean shelved, String filters, int offset) {
        List<String> lines = lines(list, filters + (shelved ? " --shelved" : ""), offset);
        return lines.isEmpty()
                ? Lines.of("no {}alarms{}", shelved ? "shelved " : "", Plain.part("; {}", counts(list)))
                : lines;
    }

    /** The options that choose the same alarms again, as a shell takes them. */
    static String filters(String target, @Nullable String selector) {
        return (target.isEmpty() ? "" : " -t " + target)
                + (selector == null ? "" : " -l '" + selector.replace("'", "'\\''") + "'");
    }

    static List<String> lines(AlarmsDto list, String filters, int offset) {
        Lines lines = new Lines().addEach("not fresh: {}", list.unchecked());
        for (AlarmDto alarm : list.alarms()) {
            lines.add("%-9s %s".formatted(alarm.severity(), alarm.text()));
            lines.add(INDENT + alarm.advice());
            lines.add(
                    INDENT + "{}  {}  {}  since {}{}",
                    alarm.id(),
                    alarm.type(),
                    alarm.resource(),
                    time(alarm.raised()),
                    state(alarm));
            alarm.beneath().stream()
                    .limit(BENEATH_MAX)
                    .forEach(effect -> lines.add(INDENT + "- {}  ({})", effect.text(), effect.id()));
            lines.addIf(
                    alarm.beneathTotal() > BENEATH_MAX, INDENT + "- and {} more", alarm.beneathTotal() - BENEATH_MAX);
        }
        int next = offset + list.alarms().size();
        int more = list.total() - next;
        return lines.addIf(more > 0, "and {} more; see trimtab alarms{} --offset {}", more, filters, next)
                .toList();
    }

    private static String state(AlarmDto alarm) {
        String by = Plain.part(" by {}", alarm.operator());
        String state = switch (alarm.operatorState()) {
            case "ack" -> ", acknowledged" + by;
            case "closed" -> ", closed" + by;
            default -> "";
        };
        return state
                + Plain.part(", on the shelf {}", alarm.shelf())
                + Plain.part(", shelved until {}", time(alarm.shelvedUntil()))
                + Plain.part(" ({})", alarm.note());
    }

    private static String time(@Nullable Instant time) {
        return Plain.of(time).replace('T', ' ').replace("Z", " UTC");
    }
}
