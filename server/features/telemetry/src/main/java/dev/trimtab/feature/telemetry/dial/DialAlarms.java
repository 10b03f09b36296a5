package dev.trimtab.feature.telemetry.dial;

import dev.trimtab.connections.proxy.ProxiedUri;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.proxy.ProxyList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Dials without data. If Prometheus does not answer, that is one alarm of the server. Each target that is left without values has one
 * beneath it, since its people do not see the server's.
 */
record DialAlarms(SystemSection<Bindings> section, Targets targets, DialReader reader) implements AlarmSource {
    private static final AlarmType NO_DATA = new AlarmType(
            "dial-without-data",
            "Check Prometheus, what it scrapes, and the dial's query. Rules and loops cannot use the dial.");
    private static final Path TELEMETRY = Path.parse("/system/telemetry");
    private static final AlarmId PROMETHEUS = NO_DATA.at(Resource.of(TargetId.SYSTEM, TELEMETRY), "prometheus");
    /** A new instance has no series before it is scraped, and no rate before it is scraped twice. */
    private static final int EMPTY_POLLS = 12;

    @Override
    public String name() {
        return "dials";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(NO_DATA);
    }

    @Override
    public void check(Findings findings) {
        Bindings bindings = section.in(targets);
        Duration poll = bindings.interval();
        reader.sites().all().forEach((site, readings) -> checkSite(site, readings, poll, findings));
        List<Dial> unavailable = new ArrayList<>();
        for (Dial dial : bindings.dials()) {
            Reading reading = reader.of(dial);
            AlarmId id = NO_DATA.at(Resource.of(
                    TargetId.SYSTEM, TELEMETRY.child(new PathElement("dial", Map.of("name", dial.name())))));
            String subject = "The dial " + dial.name() + " has no data"
                    + (dial.prometheusFrom() == null ? "" : " for sites without their own Prometheus");
            if (reading.isUnread()) {
                findings.keep(_ -> true);
            } else if (reading.status() == Dials.Status.UNAVAILABLE) {
                findings.keep(id::equals);
                unavailable.add(dial);
            } else if (reading.status() == Dials.Status.FAILED) {
                raise(
                        new Finding(id, Severity.MINOR, subject + ": " + reading.problem()),
                        dial.name(),
                        List.of(dial),
                        findings);
            } else if (reading.samples().isEmpty() && !having(List.of(dial)).isEmpty()) {
                String why = reading.problem().isEmpty() ? "its query gives no series" : reading.problem();
                raise(
                        new Finding(id, Severity.WARNING, subject + ": " + why).after(poll.multipliedBy(EMPTY_POLLS)),
                        dial.name(),
                        List.of(dial),
                        findings);
            }
        }
        if (!unavailable.isEmpty()) {
            String text = (reader.sites().all().isEmpty()
                            ? "No dial has data: "
                            : "Only sites with their own Prometheus have data: ")
                    + reader.of(unavailable.getFirst()).problem();
            raise(new Finding(PROMETHEUS, Severity.MINOR, text).after(poll), "", unavailable, findings);
        }
    }

    /** One alarm for each site's Prometheus, at its target. */
    private static void checkSite(SitePrometheus site, Map<Dial, Reading> readings, Duration poll, Findings findings) {
        AlarmId id = NO_DATA.at(Resource.of(site.target()), site.toString());
        site.address()
                .flatMap(ProxiedUri::proxy)
                .ifPresent(proxy -> findings.explain(
                        AlarmType.PROXY_DOWN.at(Resource.of(TargetId.SYSTEM, ProxyList.path(proxy))), id));
        SortedMap<String, Reading> lacking = new TreeMap<>();
        readings.forEach((dial, reading) -> {
            if (reading.status() != Dials.Status.OK || reading.samples().isEmpty()) {
                lacking.put(dial.name(), reading);
            }
        });
        if (lacking.values().stream().anyMatch(Reading::isUnread)) {
            findings.keep(id::equals);
        } else if (!lacking.isEmpty()) {
            String subject = "The Prometheus at " + site + " gives no data for " + String.join(", ", lacking.keySet());
            findings.raise(lacking.values().stream()
                    .map(Reading::problem)
                    .filter(problem -> !problem.isEmpty())
                    .findFirst()
                    .map(problem -> new Finding(id, Severity.MINOR, subject + ": " + problem).after(poll))
                    .orElseGet(() -> new Finding(id, Severity.WARNING, subject).after(poll.multipliedBy(EMPTY_POLLS))));
        }
    }

    /** @param dial its name; empty for all */
    private void raise(Finding cause, String dial, List<Dial> dials, Findings findings) {
        Set<AlarmId> effects = new HashSet<>();
        for (TargetId target : having(dials)) {
            AlarmId id = NO_DATA.at(Resource.of(target), dial);
            String text = (dial.isEmpty()
                            ? "The dials of " + target + " have"
                            : "The dial " + dial + " of " + target + " has")
                    + " no data";
            findings.raise(new Finding(id, cause.severity(), text + ", so a fault may go unseen").after(cause.delay()));
            effects.add(id);
        }
        findings.raise(cause.causing(effects));
    }

    /** The targets with an instance of one of these dials that the server's Prometheus measures. */
    private List<TargetId> having(List<Dial> dials) {
        return targets.all().stream()
                .filter(view -> dials.stream().flatMap(dial -> dial.sites(view)).anyMatch(Optional::isEmpty))
                .map(view -> view.snapshot().target())
                .toList();
    }

    @Override
    public boolean isIdle() {
        return section.in(targets).dials().isEmpty();
    }
}
