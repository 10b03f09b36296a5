package dev.trimtab.feature.rollouts.health;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Multiset;
import com.google.common.collect.Streams;
import dev.trimtab.api.rest.overview.ListHealth.Tone;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.rollouts.health.Snapshot.Check;
import dev.trimtab.feature.rollouts.health.Snapshot.Item;
import dev.trimtab.feature.rollouts.health.Snapshot.Kind;
import dev.trimtab.feature.rollouts.health.Verification.Difference;
import dev.trimtab.feature.rollouts.health.Verification.Total;
import dev.trimtab.feature.rollouts.health.Verification.Verdict;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What has stopped working since a baseline, and whether that counts. It reads nothing by itself. */
public final class Comparison {
    static final String NO_DATA = "no data";
    static final String NO_FAULT = "none";

    /** An entry that comes and goes has left if the others of its list are still reported. */
    private static final Item GONE = new Item("gone", Tone.NEUTRAL);

    private final Snapshot before;
    private final Snapshot now;
    private final HealthGate gate;
    private final List<Path> expected;
    private final Function<String, List<Edit>> edits;
    private final List<Difference> differences = new ArrayList<>();
    private final List<Total> totals = new ArrayList<>();

    /** Compares two snapshots; {@code edits} gives what was done to a target on purpose in between. */
    public Comparison(Snapshot before, Snapshot now, HealthGate gate, Function<String, List<Edit>> edits) {
        this.before = before;
        this.now = now;
        this.gate = gate;
        this.expected = gate.expectedPaths();
        this.edits = edits;
        before.targets()
                .forEach((target, checks) -> checks.forEach((key, check) -> {
                    if (check.kind() != Kind.FAULTS && !check.items().isEmpty()) {
                        compare(target, key, check);
                    }
                }));
        now.targets()
                .forEach((target, checks) -> checks.forEach((key, check) -> {
                    if (check.kind() == Kind.FAULTS) {
                        addNewFaults(target, key, check);
                    }
                }));
        differences.sort(Comparator.comparing(Difference::verdict));
    }

    private void compare(String target, String key, Check check) {
        Map<String, Item> present = now.items(target, key);
        List<Difference> own = new ArrayList<>();
        Supplier<Set<Path>> reporting = Suppliers.memoize(
                () -> present.keySet().stream().map(Comparison::listOf).collect(Collectors.toSet()));
        check.items().forEach((path, was) -> {
            Item item = present.get(path);
            if (item == null && check.kind() == Kind.ROAMING && reporting.get().contains(listOf(path))) {
                item = GONE;
            }
            if (item == null || item.tone() != Tone.GOOD) {
                own.add(new Difference(
                        target,
                        key,
                        check,
                        path,
                        was.state(),
                        item == null ? NO_DATA : item.state(),
                        verdict(target, check, Path.parse(path), item)));
            }
        });
        totals.add(new Total(
                target,
                key,
                check.kind(),
                check.title(),
                check.source(),
                check.items().size(),
                check.items().size() - own.size(),
                null));
        differences.addAll(check.kind() == Kind.ROAMING && !own.isEmpty() ? tolerating(check, own) : own);
    }

    /** The node that has the list of an entry. */
    private static Path listOf(String entry) {
        return Path.parse(entry).parent();
    }

    private Verdict verdict(String target, Check check, Path path, @Nullable Item item) {
        if (check.kind() != Kind.LOGIN
                && edits.apply(target).stream()
                        .anyMatch(edit ->
                                edit instanceof Edit.Delete && edit.path().contains(path))) {
            return Verdict.DELETED;
        }
        if (Snapshot.SUSPENDED.equals(item)
                || entriesAround(target, path, Tone.UNUSED::equals).anyMatch(entry -> isEdited(target, entry))) {
            return Verdict.SWITCHED_OFF;
        }
        if (isExpected(check, path)) {
            return Verdict.EXPECTED;
        }
        return item == null || item.tone() == Tone.WAITING ? Verdict.UNKNOWN : Verdict.LOST;
    }

    private boolean isExpected(Check check, Path path) {
        return gate.expected().contains(check.name()) || expected.stream().anyMatch(pattern -> covers(pattern, path));
    }

    /** A name matches with its module or without. A key that the pattern leaves out, or has as a wildcard, matches any value. */
    static boolean covers(Path pattern, Path path) {
        return !path.isRoot()
                && pattern.elements().size() <= path.elements().size()
                && Streams.zip(pattern.elements().stream(), path.elements().stream(), Comparison::matches)
                        .allMatch(Boolean::booleanValue);
    }

    private static boolean matches(PathElement pattern, PathElement element) {
        return withoutModule(pattern.name()).equals(withoutModule(element.name()))
                && pattern.keys().entrySet().stream()
                        .allMatch(key -> key.getValue().equals(PathElement.ANY)
                                || key.getValue().equals(element.keys().get(key.getKey())));
    }

    private static String withoutModule(String name) {
        return name.substring(name.indexOf(':') + 1);
    }

    /** A port that a device switches off as a side effect is a loss. */
    private boolean isEdited(String target, Path entry) {
        return edits.apply(target).stream()
                .anyMatch(edit -> entry.contains(edit.path()) || edit.path().contains(entry));
    }

    /** The entries that have some tone now, and that a node is in, or is. */
    private Stream<Path> entriesAround(String target, Path path, Predicate<Tone> tones) {
        Collection<Check> checks = now.targets().getOrDefault(target, Map.of()).values();
        return Stream.iterate(path, at -> !at.isRoot(), Path::parent)
                .filter(at -> checks.stream()
                        .filter(check -> check.kind() != Kind.FAULTS)
                        .flatMap(check -> Stream.ofNullable(check.items().get(at.toString())))
                        .anyMatch(item -> tones.test(item.tone())));
    }

    /** The share is that of one list, such as the phones of one site. */
    private List<Difference> tolerating(Check check, List<Difference> own) {
        Multiset<Path> all =
                HashMultiset.create(Iterables.transform(check.items().keySet(), Comparison::listOf));
        Multiset<Path> lost = own.stream()
                .filter(one -> one.verdict().counts())
                .map(one -> listOf(one.path()))
                .collect(ImmutableMultiset.toImmutableMultiset());
        return own.stream()
                .map(one -> {
                    Path list = listOf(one.path());
                    return one.verdict().counts() && lost.count(list) * 100L <= (long) all.count(list) * gate.maxLoss()
                            ? one.judged(Verdict.TOLERATED)
                            : one;
                })
                .toList();
    }

    /** A fault in an entry that does not work is judged with that entry, which may have been broken before, or be switched off. */
    private void addNewFaults(String target, String key, Check check) {
        Map<String, Item> known = before.items(target, key);
        check.items().forEach((place, item) -> {
            Path path = Path.parse(place);
            if (!known.containsKey(place)
                    && entriesAround(target, path, tone -> tone != Tone.GOOD)
                            .findAny()
                            .isEmpty()) {
                differences.add(new Difference(
                        target,
                        key,
                        check,
                        place,
                        NO_FAULT,
                        item.state(),
                        isExpected(check, path) ? Verdict.EXPECTED : Verdict.LOST));
            }
        });
    }

    /** Whether something has this verdict. */
    public boolean has(Verdict verdict) {
        return differences.stream().anyMatch(one -> one.verdict() == verdict);
    }

    /** Returns the differences, beginning with those that count as a loss. */
    List<Difference> differences() {
        return differences;
    }

    List<Total> totals() {
        return totals;
    }

    Snapshot before() {
        return before;
    }

    Snapshot now() {
        return now;
    }
}
