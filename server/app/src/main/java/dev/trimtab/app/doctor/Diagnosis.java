package dev.trimtab.app.doctor;

import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Collects the results of checks. Not thread-safe. */
final class Diagnosis {
    private static final int ALARMS_MAX = 20;

    /** The worst comes first. */
    enum Status {
        PROBLEM,
        WARNING,
        UNCHECKED,
        OK
    }

    /** The text and the remedy may quote settings and the errors of other systems. */
    record Result(String check, Status status, String text, String remedy) {}

    private final List<Result> results = new ArrayList<>();

    void ok(String check, String text) {
        add(check, Status.OK, text, "");
    }

    void add(String check, Status status, String text, String remedy) {
        results.add(new Result(check, status, text, remedy));
    }

    /** Asks a source of alarms for the present faults. No shelf hides one, and none waits for its delay. */
    void ask(AlarmSource source, String check, String allWell) throws InterruptedException {
        var faults = new Faults(new ArrayList<>());
        source.check(faults);
        Map<String, String> advice =
                source.types().stream().collect(Collectors.toMap(AlarmType::name, AlarmType::advice));
        faults.raised.stream()
                .sorted(Comparator.comparing(Finding::severity).reversed())
                .limit(ALARMS_MAX)
                .forEach(fault -> add(
                        fault.id().type(),
                        fault.severity().compareTo(Severity.MAJOR) >= 0 ? Status.PROBLEM : Status.WARNING,
                        fault.text(),
                        advice.getOrDefault(fault.id().type(), "")));
        if (faults.raised.size() > ALARMS_MAX) {
            add(
                    check,
                    Status.WARNING,
                    "There are " + (faults.raised.size() - ALARMS_MAX) + " more faults.",
                    "Run 'trimtab alarms'.");
        } else if (faults.raised.isEmpty()) {
            ok(check, allWell);
        }
    }

    boolean isOk(String check) {
        return results.stream().anyMatch(one -> one.check().equals(check) && one.status() == Status.OK);
    }

    List<Result> results() {
        return results.stream().sorted(Comparator.comparing(Result::status)).toList();
    }

    /** There are no earlier alarms to keep or to explain. */
    private record Faults(List<Finding> raised) implements Findings {
        @Override
        public void raise(Finding finding) {
            raised.add(finding);
        }

        @Override
        public void explain(AlarmId cause, AlarmId effects) {}

        @Override
        public void keep(Predicate<AlarmId> unknown) {}

        @Override
        public void keepBriefly(Predicate<AlarmId> unknown) {}

        @Override
        public boolean isRaised(AlarmId id) {
            return false;
        }
    }
}
