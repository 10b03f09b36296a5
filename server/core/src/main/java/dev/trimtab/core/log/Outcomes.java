package dev.trimtab.core.log;

import dev.trimtab.core.log.TargetResult.Status;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The outcomes of transactions at the backends of their targets. Thread-safe. */
public final class Outcomes {
    private final ResultStore store;
    private final Function<TargetId, Set<String>> backends;

    /** @param backends the names of the backends that a target has at present */
    public Outcomes(ResultStore store, Function<TargetId, Set<String>> backends) {
        this.store = store;
        this.backends = backends;
    }

    /**
     * One result for each target: a refusal as soon as one of its backends has refused, and otherwise the worst answer once all have
     * answered.
     *
     * @param revisions the targets asked for, each with the revision that the transaction led to
     */
    public List<TargetResult> of(long index, Map<TargetId, Revision> revisions) {
        Map<BackendId, Optional<TargetResult>> applied = applied(revisions.keySet());
        Map<TargetId, List<TargetResult>> noted = (revisions.size() == 1
                        ? store.results(index, revisions.keySet().iterator().next())
                        : store.results(index))
                .stream().collect(Collectors.groupingBy(TargetResult::target));
        List<TargetResult> results = new ArrayList<>();
        new TreeMap<>(revisions)
                .forEach((target, revision) -> worst(
                                answers(index, target, revision, applied, noted.getOrDefault(target, List.of()))
                                        .values())
                        .ifPresent(results::add));
        return results;
    }

    /** The results of one target, by the backends' names. */
    public SortedMap<String, Optional<TargetResult>> ofBackends(long index, TargetId target, Revision revision) {
        Map<BackendId, Optional<TargetResult>> applied = applied(Set.of(target));
        return answers(index, target, revision, applied, store.results(index, target));
    }

    /** Read this before a transaction's results. A confirmation that is newer than they are would pass for "applied", whatever they say now. */
    private Map<BackendId, Optional<TargetResult>> applied(Set<TargetId> targets) {
        Map<BackendId, Optional<TargetResult>> applied = new HashMap<>();
        targets.forEach(target -> backends.apply(target)
                .forEach(name -> applied.computeIfAbsent(new BackendId(target, name), store::applied)));
        return applied;
    }

    /** The progress of a transaction behind a target's adapters, such as "3 of 10 clusters"; empty if none reports any. */
    public String progress(long index, TargetId target) {
        return store.results(index, target).stream()
                .filter(result -> result.status() == Status.PENDING)
                .map(TargetResult::message)
                .collect(Collectors.joining("; "));
    }

    private SortedMap<String, Optional<TargetResult>> answers(
            long index,
            TargetId target,
            Revision revision,
            Map<BackendId, Optional<TargetResult>> applied,
            List<TargetResult> noted) {
        Map<String, TargetResult> ofTarget = new HashMap<>();
        noted.stream()
                .filter(result -> result.target().equals(target))
                .forEach(result -> ofTarget.put(result.backend().name(), result));
        Set<String> names = backends.apply(target);
        if (names.isEmpty()) { // what former backends answered stays in the history
            names = ofTarget.isEmpty() ? Set.of(BackendId.DEFAULT) : ofTarget.keySet();
        }
        SortedMap<String, Optional<TargetResult>> answers = new TreeMap<>();
        for (String name : names) {
            TargetResult own = ofTarget.get(name);
            answers.put(
                    name,
                    applied.computeIfAbsent(new BackendId(target, name), store::applied)
                            .filter(newest -> newest.revision().compareTo(revision) >= 0)
                            .map(newest -> overtaken(index, revision, newest, own))
                            .or(() -> Optional.ofNullable(own))
                            .filter(result -> result.status() != Status.PENDING));
        }
        return answers;
    }

    private static Optional<TargetResult> worst(Collection<Optional<TargetResult>> answers) {
        if (answers.size() == 1) {
            return answers.iterator().next();
        }
        List<TargetResult> given = answers.stream().flatMap(Optional::stream).toList();
        List<TargetResult> refusals =
                given.stream().filter(TargetResult::wasRefused).toList();
        if (refusals.isEmpty() && given.size() < answers.size()) {
            return Optional.empty();
        }
        List<TargetResult> deciding = refusals.isEmpty() ? given : refusals;
        String messages = deciding.stream()
                .filter(result -> !result.message().isEmpty())
                .map(result -> result.backend().name() + ": " + result.message())
                .collect(Collectors.joining("; "));
        return deciding.stream()
                .max(Comparator.comparingInt(Outcomes::severity).thenComparing(TargetResult::time))
                // A message would make a refusal of a result that is only superseded.
                .map(worst ->
                        worst.status() == Status.SUPERSEDED && refusals.isEmpty() ? worst : worst.saying(messages));
    }

    private static int severity(TargetResult result) {
        return switch (result.status()) {
            case APPLIED -> 0;
            case NOT_VERIFIED -> 1;
            case SUPERSEDED, PENDING -> 2;
            case DIFFERS -> 3;
            case REFUSED -> 4;
        };
    }

    /** A transaction whose target has come to the revision that {@code newest} confirms, or was past it before. */
    private static TargetResult overtaken(
            long index, Revision revision, TargetResult newest, @Nullable TargetResult noted) {
        if (noted != null && noted.isIsolated()) {
            return noted;
        }
        Skipped skipped = newest.skipped();
        String refusal = "the backend took a later transaction, with what is left of this one; it had refused this one";
        String message = "";
        long undoneBy = noted == null ? 0 : noted.undoneBy();
        if (noted != null && noted.status() == Status.REFUSED && newest.index() > index) {
            message = undoneBy > 0 && !noted.message().isEmpty() ? noted.message() : refusal + ": " + noted.message();
        } else if (skipped.refused().contains(revision.value())) {
            message = refusal;
        }
        boolean isApplied = message.isEmpty() && !skipped.all().contains(revision.value());
        Status status = isApplied ? Status.APPLIED : Status.SUPERSEDED;
        if (isApplied && noted != null && noted.status().isConfirmation()) {
            status = noted.status();
            message = noted.message();
        } else if (message.isEmpty() && skipped.isForgotten(revision)) {
            status = Status.NOT_VERIFIED;
            message = "the server no longer knows the result";
        }
        return new TargetResult(newest.backend(), index, revision, status, newest.time(), message)
                .undoneBy(undoneBy)
                .because(noted == null || message.isEmpty() ? List.of() : noted.reasons());
    }
}
