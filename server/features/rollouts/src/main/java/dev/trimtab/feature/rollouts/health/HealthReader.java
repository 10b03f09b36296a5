package dev.trimtab.feature.rollouts.health;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ascii;
import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.SetMultimap;
import dev.trimtab.api.platform.Faults;
import dev.trimtab.api.platform.FeaturePorts;
import dev.trimtab.api.rest.model.Hints;
import dev.trimtab.api.rest.overview.ListHealth;
import dev.trimtab.api.rest.overview.ListHealth.Tone;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.feature.rollouts.health.Snapshot.Check;
import dev.trimtab.feature.rollouts.health.Snapshot.Gap;
import dev.trimtab.feature.rollouts.health.Snapshot.Item;
import dev.trimtab.feature.rollouts.health.Snapshot.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.list.RowQuestion;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.state.FreshState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Gatherers;

/** Takes one {@link Snapshot}, without access control. Not thread-safe. */
public final class HealthReader {
    private static final int ASKED_AT_ONCE = 50;
    private static final int REASON_MAX = 400;
    private static final String LOGINS = "New logins";
    private static final Item WORKS = new Item("works", Tone.GOOD);

    private final Sources sources;
    private final Duration settle;
    private final Map<LoadedModel, List<Watched>> byModel = new HashMap<>();
    private final Map<String, Map<String, Check>> targets = new TreeMap<>();
    private final SetMultimap<String, String> suspended = HashMultimap.create();
    private final List<Gap> gaps = new ArrayList<>();

    /** Where the health comes from. The {@code ownAlarms} are about rollouts, and say nothing new of a target. */
    public record Sources(Kernel kernel, Backends backends, FeaturePorts features, Set<String> ownAlarms) {}

    private record Watched(String path, String title, Kind kind, ListHealth health) {}

    /** A reader that leaves out state which may be older than the time to {@code settle}. */
    public HealthReader(Sources sources, Duration settle) {
        this.sources = sources;
        this.settle = settle;
    }

    /** Reads the lists, the alarms and the compliance rules of some targets. Blocks. */
    public HealthReader state(Set<String> names) {
        Targets all = sources.kernel.targets();
        Map<TargetId, List<Path>> lists = new TreeMap<>();
        names.stream()
                .flatMap(name -> all.findLoaded(new TargetId(name)).stream())
                .forEach(view -> lists.put(
                        view.snapshot().target(),
                        watched(view.model()).stream()
                                .map(list -> Path.parse(list.path))
                                .toList()));
        ask(lists.keySet(), target -> fetch(target, Objects.requireNonNull(lists.get(target))))
                .forEach((target, fetched) -> all.findLoaded(target).ifPresent(view -> read(view, fetched)));
        sources.features.faults().ifPresent(faults -> add(faults.at(lists.keySet())));
        return this;
    }

    private static <T> Map<TargetId, T> ask(Collection<TargetId> some, Function<TargetId, T> question) {
        return some.stream()
                .gather(Gatherers.mapConcurrent(ASKED_AT_ONCE, target -> Map.entry(target, question.apply(target))))
                .collect(ImmutableMap.toImmutableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private List<Watched> watched(LoadedModel model) {
        return byModel.computeIfAbsent(model, _ -> {
            Map<String, ObjectNode> hints = new Hints(sources.kernel.reads()).of(model);
            List<Watched> all = new ArrayList<>();
            ListHealth.all(hints)
                    .forEach((path, list) -> list.possible().stream()
                            .filter(health -> health.tone() == Tone.GOOD)
                            .findFirst()
                            .ifPresent(good -> all.add(new Watched(
                                    path,
                                    title(hints, path, good),
                                    list.possible().stream().anyMatch(health -> health.tone() == Tone.BAD)
                                            ? Kind.ENTRIES
                                            : Kind.ROAMING,
                                    list))));
            return all;
        });
    }

    /** Returns the title of the list's figure, such as "Ports up". */
    private static String title(Map<String, ObjectNode> hints, String list, ListHealth.Health good) {
        return Optional.ofNullable(hints.get(Snapshot.ROOT)).stream()
                .flatMap(root -> root.path("figure").valueStream())
                .filter(figure -> figure.path("path").asText().equals(list))
                .map(figure -> figure.path("title").asText())
                .findFirst()
                .orElseGet(() ->
                        Optional.ofNullable(hints.get(list))
                                        .map(hint -> hint.path("title").textValue())
                                        .orElse(list) + " " + good.title());
    }

    private FreshState fetch(TargetId target, List<Path> lists) {
        if (lists.isEmpty()) {
            return FreshState.NONE;
        }
        return sources.backends.refresh(target, lists).isLate()
                ? new FreshState(null, true)
                : sources.kernel
                        .targets()
                        .findLoaded(target)
                        .map(view -> sources.backends.readState(view, lists))
                        .orElse(FreshState.NONE);
    }

    private void read(TargetView view, FreshState fresh) {
        String target = view.snapshot().target().value();
        sources.features
                .suspensions()
                .filter(all -> all.arePossibleIn(view.model()))
                .ifPresent(all -> suspended.putAll(target, all.suspended(view)));
        List<Watched> lists = watched(view.model());
        if (lists.isEmpty() || fresh.isUnanswered()) {
            gaps.add(new Gap(
                    target,
                    "its state, because "
                            + (lists.isEmpty() ? "its model has no health hints" : "the device does not answer")));
            return;
        }
        for (Watched list : lists) {
            List<ListHealth.Entry> entries = Optional.ofNullable(fresh.view())
                    .map(asked -> entries(list, asked))
                    .filter(found -> found.stream().anyMatch(HealthReader::isReported))
                    .orElse(null);
            if (entries == null && isSampledRarely(view)) {
                gaps.add(
                        new Gap(
                                target,
                                "\"" + list.title
                                        + "\", because that is sampled less often than the change settles; let it settle longer"));
            } else {
                add(view, list, entries == null ? entries(list, view) : entries);
            }
        }
    }

    private static List<ListHealth.Entry> entries(Watched list, TargetView view) {
        return list.health.of(new VisibleTarget(view, Visibility.MASKED)).entries();
    }

    private static boolean isReported(ListHealth.Entry entry) {
        return entry.health().filter(health -> health.tone() != Tone.UNUSED).isPresent();
    }

    private void add(TargetView view, Watched list, List<ListHealth.Entry> entries) {
        String target = view.snapshot().target().value();
        Supplier<Map<String, String>> messages = Suppliers.memoize(() -> messages(view, list));
        Map<String, Item> items = new LinkedHashMap<>();
        boolean hasGap = false;
        for (ListHealth.Entry entry : entries) {
            String path = entry.row().path();
            ListHealth.Health health = entry.health().orElse(null);
            if (suspended.containsEntry(target, path)) {
                items.put(path, Snapshot.SUSPENDED);
            } else if (health != null) {
                String why = health.tone() == Tone.BAD ? messages.get().getOrDefault(path, "") : "";
                items.put(path, new Item(health.title() + why, health.tone()));
            } else {
                hasGap = true;
            }
        }
        if (hasGap) {
            gaps.add(new Gap(
                    target,
                    (items.isEmpty() ? "\"" : "those of \"")
                            + list.title
                            + (items.isEmpty() ? "\", because no state is reported" : "\" that report no state")));
        }
        checks(target).put(list.path, new Check(list.kind, list.title, "", list.path, items));
    }

    /** What the entries say of their trouble in a leaf {@code message}, as releases do; each text begins with a colon. */
    private static Map<String, String> messages(TargetView view, Watched list) {
        Map<String, String> all = new HashMap<>();
        RowQuestion.withReported(list.path, "message")
                .ask(new VisibleTarget(view, Visibility.MASKED))
                .rows()
                .forEach(row -> Optional.ofNullable(row.value("message"))
                        .ifPresent(text -> all.put(row.path(), ": " + Ascii.truncate(text, REASON_MAX, "..."))));
        return all;
    }

    private boolean isSampledRarely(TargetView view) {
        return sources.kernel.targets().settings(view.snapshot().target()).stream()
                .flatMap(settings -> settings.backends().values().stream())
                .anyMatch(connection -> connection.telemetry().interval().compareTo(settle) > 0);
    }

    private void add(Faults.Found found) {
        for (Faults.Fault fault : found.faults()) {
            if (suspended.containsEntry(fault.target().value(), fault.path())
                    || (fault.rule() == null && sources.ownAlarms.contains(fault.name()))) {
                continue;
            }
            Path rule = fault.rule();
            String title = (rule == null ? "Alarm " : "Compliance rule ") + fault.name();
            checks(fault.target().value())
                    .computeIfAbsent(
                            title + " " + fault.qualifier(),
                            _ -> new Check(
                                    Kind.FAULTS,
                                    title,
                                    fault.name(),
                                    rule == null ? "" : rule.toString(),
                                    new LinkedHashMap<>()))
                    .items()
                    .put(fault.path(), new Item(fault.state(), Tone.BAD));
        }
        Map<String, Item> list =
                found.isComplete() ? Map.of("/system/alarms/alarm-list", new Item("fresh", Tone.GOOD)) : Map.of();
        checks(TargetId.SYSTEM.value()).put("alarms", new Check(Kind.ALARM_LIST, "Alarm list", "", "", list));
    }

    /** Logs in anew to the devices of some targets. Blocks. */
    public HealthReader logins(Set<String> names) {
        ask(names.stream().map(TargetId::new).toList(), sources.backends::logIn)
                .forEach((target, found) -> found.ifPresent(login -> {
                    if (!login.isTried()) {
                        gaps.add(new Gap(target.value(), "a new login, because the device calls home"));
                    } else if (login.failure().isEmpty()) {
                        login(target.value(), WORKS);
                    } else {
                        gaps.add(new Gap(target.value(), "a new login, because it fails already"));
                        login(
                                target.value(),
                                new Item("fails: " + Ascii.truncate(login.failure(), REASON_MAX, "..."), Tone.BAD));
                    }
                }));
        return this;
    }

    /** Takes the present connections to some targets for their logins, which costs no time. */
    public HealthReader connections(Set<String> names) {
        names.forEach(name -> login(
                name,
                sources.backends.reaches(new TargetId(name))
                        ? new Item("connected", Tone.GOOD)
                        : new Item("no connection", Tone.WAITING)));
        return this;
    }

    private void login(String target, Item item) {
        checks(target)
                .put(
                        HealthGate.LOGIN,
                        new Check(Kind.LOGIN, LOGINS, HealthGate.LOGIN, "", Map.of(Snapshot.ROOT, item)));
    }

    private Map<String, Check> checks(String target) {
        return targets.computeIfAbsent(target, _ -> new TreeMap<>());
    }

    /** What has been read so far. */
    public Snapshot snapshot() {
        return new Snapshot(
                ImmutableMap.copyOf(Maps.transformValues(targets, ImmutableMap::copyOf)),
                List.copyOf(gaps),
                sources.kernel.clock().instant());
    }
}
