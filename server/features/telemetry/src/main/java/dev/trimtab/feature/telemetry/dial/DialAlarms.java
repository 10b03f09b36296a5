package dev.trimtab.feature.telemetry.dial;

import dev.trimtab.core.alarm.AlarmId;
import dev.trimtab.core.alarm.AlarmSource;
import dev.trimtab.core.alarm.AlarmType;
import java.time.Duration;
import dev.trimtab.core.alarm.Finding;
import dev.trimtab.core.alarm.Findings;
import java.util.List;
import java.util.Map;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.core.alarm.Resource;
import java.util.Set;
import dev.trimtab.core.alarm.Severity;
import dev.trimtab.core.target.SystemSection;
import dev.trimtab.model.TargetId;
import dev.trimtab.core.target.Targets;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.core.read.VisibleTarget;
/** Dials without data. If Prometheus does not answer, that is one alarm. */
record DialAlarms(SystemSection<Bindings> section, Targets targets, DialReader reader) implements AlarmSource {
    private static final AlarmType NO_DATA = new AlarmType(
            "dial-without-data", "Check Prometheus, what it scrapes, and the dial's query. Rules and loops cannot use the dial.");
    private static final Path TELEMETRY = Path.parse("/system/telemetry");
    private static final AlarmId PROMETHEUS = NO_DATA.at(Resource.of(TargetId.SYSTEM, TELEMETRY), "prometheus");
    /** A new instance has no series before it is scraped, and no rate before it is scraped twice. */
    private static final int EMPTY_POLLS = 12;

    @Override
    public String name() { return "dials"; }

    @Override
    public List<AlarmType> types() { return List.of(NO_DATA); }

    @Override
    public void check(Findings findings) {
        Bindings bindings = section.in(targets);
        Bindings.Source source = bindings.source();
        Duration poll = source == null ? Duration.ZERO : source.interval();
        for (Dial dial : bindings.dials()) {
            Reading reading = reader.of(dial);
            AlarmId id = NO_DATA.at(Resource.of(TargetId.SYSTEM, TELEMETRY.child(new PathElement("dial", Map.of("name", dial.name())))));
            String subject = "The dial " + dial.name() + " has no data: ";
            if (reading.isUnread()) {
                findings.keep(Set.of(id, PROMETHEUS)::contains);
            } else if (reading.status() == Dials.Status.UNAVAILABLE) {
                findings.keep(id::equals);
                findings.raise(new Finding(PROMETHEUS, Severity.MINOR, "No dial has data: " + reading.problem()).after(poll));
            } else if (reading.status() == Dials.Status.FAILED) {
                findings.raise(new Finding(id, Severity.MINOR, subject + reading.problem()));
            } else if (reading.samples().isEmpty() && hasInstances(dial)) {
                String why = reading.problem().isEmpty() ? "its query gives no series" : reading.problem();
                findings.raise(new Finding(id, Severity.WARNING, subject + why).after(poll.multipliedBy(EMPTY_POLLS)));
            }
        }
    }

    private boolean hasInstances(Dial dial) {
        return targets.all().stream()
                .filter(view -> dial.leaf().in(view.model()).filter(Dial::canShow).isPresent())
                .anyMatch(view -> !dial.leaf().instances(new VisibleTarget(view, Visibility.ALL), Path.ROOT).isEmpty());
    }
}
