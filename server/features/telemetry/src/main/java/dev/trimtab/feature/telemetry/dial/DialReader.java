package dev.trimtab.feature.telemetry.dial;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.connections.Loop;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Stream;

/** Polls Prometheus once for each dial, however many targets there are, and shows the values as state of the targets. See ADR 65. */
final class DialReader implements Controller {
    /** In the place of a backend's name, which has no parentheses. */
    private static final String REPORTER = "(dials)";
    /** How soon a change of the dials or of a target's entries takes effect. */
    private static final Duration TICK = Duration.ofMillis(500);

    private static final int PROBLEM_MAX = 1024;

    private final SystemSection<Bindings> section;
    private final Targets targets;
    private final DialQueries queries;
    private final SitePolls sites;
    private final InstantSource clock;
    private final Map<TargetId, DialValues> shown = new HashMap<>();
    private volatile Map<Dial, Reading> readings = Map.of();
    private Bindings polled = new Bindings(null, List.of(), List.of());
    private Map<String, String> states = Map.of();
    private Instant due = Instant.MIN;

    DialReader(SystemSection<Bindings> section, Targets targets, DialQueries queries, InstantSource clock) {
        this.section = section;
        this.targets = targets;
        this.queries = queries;
        this.sites = new SitePolls(queries, clock);
        this.clock = clock;
    }

    @Override
    public String name() {
        return "dials";
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public Thread.Builder thread() {
        return Thread.ofPlatform().daemon();
    }

    SitePolls sites() {
        return sites;
    }

    /** The reading of a site's Prometheus, or without one of the server's. */
    Reading of(Dial dial, Optional<SitePrometheus> site) {
        return site.map(one -> sites.of(dial, one)).orElseGet(() -> of(dial));
    }

    /** The reading of the server's Prometheus. If that has no problem, the oldest problem of a site. */
    Reading summary(Dial dial) {
        Reading central = of(dial);
        return dial.prometheusFrom() == null || !central.problem().isEmpty()
                ? central
                : sites.all().entrySet().stream()
                        .flatMap(site -> Stream.ofNullable(site.getValue().get(dial))
                                .filter(reading -> !reading.problem().isEmpty())
                                .map(reading -> reading.naming(site.getKey())))
                        .min(Comparator.comparing(Reading::since))
                        .orElse(central);
    }

    Reading of(Dial dial) {
        return readings.getOrDefault(dial, Reading.none(clock.instant()));
    }

    @Override
    public void run(Controller.Context context) throws InterruptedException {
        Runnable unwatch = targets.changes().watchConfigurations(context.loop()::wake);
        try {
            context.loop().run(() -> {
                tick();
                context.succeeded();
                return Loop.Pause.polling(TICK, readings.isEmpty());
            });
        } finally {
            unwatch.run();
        }
    }

    private void tick() {
        Bindings bindings = section.in(targets);
        if (!bindings.dials().isEmpty() || !readings.isEmpty()) {
            boolean isDue = !bindings.equals(polled) || !clock.instant().isBefore(due);
            if (isDue) {
                poll(bindings);
            }
            show(isDue);
            showStates();
        }
    }

    private void poll(Bindings bindings) {
        Instant now = clock.instant();
        Set<Dial> central = startSites(bindings);
        Map<Dial, Reading> next = new ConcurrentHashMap<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            bindings.dials()
                    .forEach(dial -> threads.execute(() -> next.put(
                            dial,
                            central.contains(dial)
                                    ? queries.read(of(dial), dial, bindings, null, now)
                                    : of(dial).skipped(now))));
        }
        readings = next;
        polled = bindings;
        due = now.plus(bindings.interval()).minus(TICK.dividedBy(2));
    }

    /** Returns the dials that need the server's Prometheus. */
    private Set<Dial> startSites(Bindings bindings) {
        Set<Dial> central = new HashSet<>();
        Map<SitePrometheus, List<Dial>> bySite = new HashMap<>();
        for (Dial dial : bindings.dials()) {
            if (dial.prometheusFrom() == null) {
                central.add(dial);
            } else {
                targets.ofModel(dial.leaf().model()).stream()
                        .flatMap(dial::sites)
                        .distinct()
                        .forEach(site -> site.ifPresentOrElse(
                                one -> bySite.computeIfAbsent(one, _ -> new ArrayList<>())
                                        .add(dial),
                                () -> central.add(dial)));
            }
        }
        sites.start(bySite, bindings);
        return central;
    }

    private void show(boolean hasNews) {
        for (TargetId target : List.copyOf(shown.keySet())) {
            LoadedModel model = requireNonNull(shown.get(target)).model();
            if (targets.find(target).filter(view -> view.model().equals(model)).isEmpty()) {
                targets.show(target, REPORTER, model, null, clock.instant());
                shown.remove(target);
            }
        }
        for (TargetView view : targets.all()) {
            TargetId target = view.snapshot().target();
            DialValues before = shown.get(target);
            boolean isChanged =
                    before == null || before.transaction() != view.snapshot().transaction();
            if (sites.takeUpdate(target) || hasNews || isChanged) {
                DialValues now = DialValues.of(view, readings, sites);
                boolean hadValues = before != null && !before.values().isEmpty();
                if ((hadValues || !now.values().isEmpty())
                        && (isChanged || !requireNonNull(before).values().equals(now.values()))) {
                    targets.show(target, REPORTER, now.model(), now.tree(), clock.instant());
                }
                shown.put(target, now);
            }
        }
    }

    private void showStates() {
        Map<String, String> now = new HashMap<>();
        readings.keySet().forEach(dial -> now.put(dial.name(), state(dial, summary(dial))));
        List<Edit> edits = new ArrayList<>();
        states.forEach((name, state) -> {
            if (!state.equals(now.get(name))) {
                edits.add(new Edit.Delete(entry(name), "{}"));
            }
        });
        now.forEach((name, state) -> {
            if (!state.equals(states.get(name))) {
                edits.add(new Edit.Put(entry(name).child("state"), state, null));
            }
        });
        if (!edits.isEmpty()) {
            targets.report(TargetId.SYSTEM, edits, clock.instant());
        }
        states = now;
    }

    private static Path entry(String dial) {
        return Path.parse("/system/telemetry").child(new PathElement("dial", Map.of("name", dial)));
    }

    private String state(Dial dial, Reading reading) {
        ObjectNode state = JsonNodeFactory.instance
                .objectNode()
                .put("trimtab-system:status", reading.status().name().toLowerCase(Locale.ROOT))
                .put(
                        "trimtab-system:since",
                        reading.since().truncatedTo(ChronoUnit.SECONDS).toString())
                .put(
                        "trimtab-system:values",
                        shown.values().stream().mapToInt(one -> one.count(dial)).sum());
        String problem =
                shown.values().stream().anyMatch(one -> one.overflowing().contains(dial))
                        ? "values that the leaf's type cannot hold are left out"
                        : reading.problem().replaceAll("\\p{Cntrl}", " ");
        if (!problem.isEmpty()) {
            state.put("trimtab-system:last-error", problem.substring(0, Math.min(problem.length(), PROBLEM_MAX)));
        }
        return state.toString();
    }
}
