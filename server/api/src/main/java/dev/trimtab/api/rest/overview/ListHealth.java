package dev.trimtab.api.rest.overview;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import dev.trimtab.changes.view.DeviceOverlay;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.model.Path;
import dev.trimtab.queries.list.RowQuestion;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gives the entries of a list their health, by the hints of one model and the state that was reported last. For one thread. */
public final class ListHealth {
    /** Matches the paths at which common device models have their ports. The portal's page of a device knows the same. */
    private static final Pattern PORTS =
            Pattern.compile("/(configur(ation|e)/)?(interfaces(-state)?/|ports/)?(interface|port)");

    private static final Pattern MODULE = Pattern.compile("[^/:]+:");

    private static final Comparator<Counts> BEST_LAST =
            Comparator.comparingInt(Counts::reported).thenComparingInt(Counts::total);

    /** Caches the counts for readers who see a whole list. A view is immutable, and its counts go with it. */
    private static final Cache<TargetView, Map<Question, Counts>> COUNTED =
            CacheBuilder.newBuilder().weakKeys().build();

    private static final Cache<TargetSnapshot, Map<Question, Map<String, Health>>> SWITCHED_OFF =
            CacheBuilder.newBuilder().weakKeys().build();

    private final List<Source> sources;
    private final List<Path> paths;
    /** The lists with their rules. */
    private final String definition;

    /** The stamp is that of the device's archive. */
    private record Question(String definition, long stamp) {}

    /** The tones of {@code /system/hints/hint/health}. */
    public enum Tone {
        GOOD,
        WAITING,
        /** The entry should work, and does not. */
        BAD,
        NEUTRAL,
        /** The entry is switched off on purpose. */
        UNUSED
    }

    /** What a rule says of an entry. */
    public record Health(String title, Tone tone) {}

    /** One entry; its health is empty if no rule fits. */
    public record Entry(RowQuestion.Row row, Optional<Health> health) {}

    /**
     * The entries of one target, configured or only reported.
     *
     * @param gap why they may be incomplete; empty if they are complete
     */
    public record Result(List<Entry> entries, String gap) {
        Result with(Map<String, Health> switchedOff) {
            return new Result(
                    entries.stream()
                            .map(entry -> new Entry(
                                    entry.row(),
                                    entry.health()
                                            .map(own -> own.tone() == Tone.BAD
                                                    ? switchedOff.getOrDefault(
                                                            entry.row().path(), own)
                                                    : own)))
                            .toList(),
                    gap);
        }

        Counts counts() {
            return new Counts(
                    entries.stream()
                            .flatMap(entry -> entry.health().stream())
                            .collect(ImmutableMultiset.toImmutableMultiset()),
                    entries.size(),
                    gap.isEmpty());
        }
    }

    /**
     * The health of a list's entries, in numbers.
     *
     * @param total also counts the entries whose health is not known
     */
    public record Counts(Multiset<Health> known, int total, boolean isComplete) {
        /** How many entries have this tone. */
        public int of(Tone tone) {
            return known.entrySet().stream()
                    .filter(some -> some.getElement().tone() == tone)
                    .mapToInt(Multiset.Entry::getCount)
                    .sum();
        }

        /** How many entries have a health that only a report can give. */
        public int reported() {
            return known.size() - of(Tone.UNUSED);
        }
    }

    /** One rule of a hint: an entry whose leaf has the value has this health. */
    public record Rule(String leaf, String value, Optional<Health> health) {
        /** Reads one member of a hint's {@code health}. */
        public static Rule of(JsonNode hint) {
            var tone = Tone.valueOf(hint.path("tone").asText().toUpperCase(Locale.ROOT));
            return new Rule(
                    hint.path("leaf").asText(),
                    hint.path("value").asText(),
                    Optional.of(new Health(hint.path("title").asText(), tone)));
        }

        /** The health by the first rule that fits; empty if none does. */
        public static Optional<Health> first(List<Rule> rules, RowQuestion.Row row) {
            for (Rule rule : rules) {
                if (rule.value().equals(row.value(rule.leaf()))) {
                    return rule.health();
                }
            }
            return Optional.empty();
        }
    }

    private record Source(RowQuestion question, List<Rule> rules) {
        static Source of(String path, JsonNode hint) {
            List<Rule> rules = hint.path("health").valueStream().map(Rule::of).toList();
            String leaves = rules.stream().map(Rule::leaf).distinct().collect(Collectors.joining(","));
            return new Source(RowQuestion.withReported(path, leaves), rules);
        }

        Result ask(VisibleTarget target) {
            RowQuestion.Result found = question.ask(target);
            return new Result(
                    found.rows().stream()
                            .map(row -> new Entry(row, Rule.first(rules, row)))
                            .toList(),
                    found.gap());
        }
    }

    /**
     * The health of the list at a path. A model may have several lists of ports, of which a device reports one. Each of their paths
     * stands for all of them.
     *
     * @param hints of the model, by the paths of their nodes
     */
    public ListHealth(String path, Map<String, ObjectNode> hints) {
        var lists = hints.entrySet().stream()
                .filter(hint -> hint.getValue().has("health"))
                .filter(hint -> hint.getKey().equals(path) || (isPorts(path) && isPorts(hint.getKey())))
                .sorted(Map.Entry.comparingByKey())
                .toList();
        sources = lists.stream()
                .map(hint -> Source.of(hint.getKey(), hint.getValue()))
                .toList();
        paths = lists.stream().map(hint -> Path.parse(hint.getKey())).toList();
        definition = lists.toString().intern();
    }

    /** The health of a device's ports. */
    public static ListHealth ofPorts(Map<String, ObjectNode> hints) {
        return new ListHealth("/interfaces/interface", hints);
    }

    /** Whether a list has a device's ports. A model may have several such lists, of which a device reports one. */
    public static boolean isPorts(String path) {
        return PORTS.matcher(MODULE.matcher(path).replaceAll("")).matches();
    }

    /** What an entry can have, in the order of the rules; nothing for a list without rules. */
    public List<Health> possible() {
        return sources.stream()
                .flatMap(source -> source.rules().stream())
                .flatMap(rule -> rule.health().stream())
                .distinct()
                .toList();
    }

    /** Reads the health of a target's entries, and asks no device. */
    public Result of(VisibleTarget target) {
        return sources.stream()
                .map(source -> source.ask(target))
                .max(Comparator.comparing(Result::counts, BEST_LAST))
                .orElseGet(() -> new Result(List.of(), "no hint gives these entries a health"));
    }

    /** As {@link #of}, with the entries that only the device has switched off. A target that has not changed is not read again. */
    public Counts count(VisibleTarget target, DeviceOverlay devices) {
        if (paths.isEmpty() || !paths.stream().allMatch(target.visibility()::seesAllOf)) {
            return of(target).counts();
        }
        TargetSnapshot stored = target.view().snapshot();
        long stamp = devices.stamp(stored.target());
        return COUNTED.asMap()
                .computeIfAbsent(target.view(), _ -> new ConcurrentHashMap<>())
                .computeIfAbsent(new Question(definition, stamp), _ -> {
                    Result found = of(target);
                    Counts counts = found.counts();
                    return stamp == 0 || counts.of(Tone.BAD) == 0
                            ? counts
                            : found.with(switchedOff(stored, stamp, devices)).counts();
                });
    }

    /** Returns the entries that the device's own configuration switches off, by their paths. The archive is read once for each version. */
    private Map<String, Health> switchedOff(TargetSnapshot stored, long stamp, DeviceOverlay devices) {
        Map<Question, Map<String, Health>> known =
                SWITCHED_OFF.asMap().computeIfAbsent(stored, _ -> new ConcurrentHashMap<>());
        known.keySet().removeIf(old -> old.stamp() != stamp);
        try {
            return known.computeIfAbsent(new Question(definition, stamp), _ -> {
                Map<String, Health> off = new HashMap<>();
                devices.of(stored).stream()
                        .flatMap(device ->
                                of(new VisibleTarget(TargetView.of(device), Visibility.MASKED)).entries().stream())
                        .forEach(entry -> entry.health()
                                .filter(health -> health.tone() == Tone.UNUSED)
                                .ifPresent(health -> off.put(entry.row().path(), health)));
                return off;
            });
        } catch (FailureException _) {
            return Map.of(); // an archive that cannot be read now must not take the overview with it
        }
    }
}
