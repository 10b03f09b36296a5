package dev.trimtab.southbound.archive;

import com.google.common.collect.ImmutableSet;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceAccounts;
import dev.trimtab.southbound.plan.nodes.Rules;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Recognises the values that one device changes by itself. It keeps hashes, and no values. For one thread. */
final class RestlessValues {
    /** A value is restless when so many reads in a row have each found a new one. */
    private static final int CHANGES = 3;

    /** A value that stays the same for so long is compared again. So a person's quick edits are not overlooked for good. */
    private static final Duration REST = Duration.ofMinutes(15);

    private static final int MAX = 1000;

    /** The values that each leaf has had in its present run of changes. */
    private Map<Path, Set<Integer>> runs = Map.of();

    private final Map<Path, Seen> restless = new HashMap<>();
    private Set<Path> uncompared = Set.of();
    private boolean hasResumed;

    private record Seen(int value, Instant since) {}

    /** Whether a read has to be judged even if its answer is that of the read before. */
    boolean areWatched() {
        return !runs.isEmpty() || !restless.isEmpty();
    }

    boolean has(Path node) {
        return uncompared.contains(node);
    }

    /** Takes over, once, what the newest version has from before a restart. */
    void resume(ArchivedDevice newest, Instant now) {
        if (!hasResumed) {
            newest.skipped().stream()
                    .filter(DeviceVersion.Skipped::isRestless)
                    .forEach(one ->
                            restless.putIfAbsent(one.path(), new Seen(hash(newest.snapshot(), one.path()), now)));
        }
        hasResumed = true;
    }

    /**
     * Judges one read, and returns the values that are not compared.
     *
     * @param unexplained the edits since the newest version that neither the server has made, nor the device announced
     * @param named the values that the setting names
     */
    Set<Path> after(
            TargetSnapshot device, TargetSnapshot managed, List<Edit> unexplained, Stream<Path> named, Instant now) {
        Predicate<Path> mayBe = mayBeRestless(device, managed);
        Map<Path, Set<Integer>> next = new HashMap<>();
        for (Edit edit : unexplained) {
            if (edit instanceof Edit.Put put
                    && put.before() != null
                    && next.size() < MAX
                    && isLeaf(device, put.path())) {
                Set<Integer> values = new HashSet<>(
                        runs.getOrDefault(put.path(), Set.of(put.before().hashCode())));
                if (values.add(put.json().hashCode()) && mayBe.test(put.path())) {
                    if (values.size() <= CHANGES) {
                        next.put(put.path(), values);
                    } else if (restless.size() < MAX) {
                        restless.putIfAbsent(put.path(), new Seen(hash(device, put.path()), now));
                    }
                }
            }
        }
        runs = next;
        restless.replaceAll((path, seen) -> {
            int value = hash(device, path);
            return value == seen.value() && !now.isBefore(seen.since()) ? seen : new Seen(value, now);
        });
        restless.entrySet()
                .removeIf(one -> !Archiver.isWithin(one.getValue().since(), REST, now) || !mayBe.test(one.getKey()));
        uncompared = Stream.concat(restless.keySet().stream(), named.filter(mayBe))
                .distinct()
                .sorted(Comparator.comparing(Path::toString))
                .limit(MAX)
                .collect(ImmutableSet.toImmutableSet());
        return uncompared;
    }

    private static int hash(TargetSnapshot device, Path value) {
        return Nodes.json(device, value).orElse("").hashCode();
    }

    private static boolean isLeaf(TargetSnapshot device, Path node) {
        return Nodes.instance(device.model(), node)
                .filter(at -> at.schema().kind() == SchemaNode.Kind.LEAF)
                .isPresent();
    }

    /** A restore must never leave a managed value, an account or a part of a rule as it is. */
    private static Predicate<Path> mayBeRestless(TargetSnapshot device, TargetSnapshot managed) {
        Set<Path> accounts =
                DeviceAccounts.of(device).stream().map(Instance::path).collect(Collectors.toSet());
        return value -> Nodes.isKnown(device.model(), value)
                && Nodes.at(managed, value).isEmpty()
                && !Nodes.isWithin(value, accounts)
                && Stream.iterate(value, path -> !path.isRoot(), Path::parent)
                        .flatMap(path -> Nodes.instance(device.model(), path).stream())
                        .noneMatch(at -> at.schema().isKey()
                                || at.schema().repeatsKey()
                                || Rules.isRule(at)
                                || DeviceAccounts.looksLikeAccount(at));
    }
}
