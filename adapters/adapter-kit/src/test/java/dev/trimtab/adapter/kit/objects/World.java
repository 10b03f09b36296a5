package dev.trimtab.adapter.kit.objects;

import java.util.LinkedHashSet;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.adapter.kit.objects.Told.Kind;
import dev.trimtab.adapter.kit.objects.Told.Result;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The kit between a {@link Registry} and a model of the server, which merges waiting transactions and marks them as the server does. Each
 * step returns false if it is not possible, or changes nothing.
 */
final class World {
    private static final TargetId TARGET = new TargetId("t");
    private static final Duration NEVER = Duration.ofDays(1);

    private final Registry registry = new Registry();
    private final String policy;
    private final FakeContext context;
    private final Judge judge;
    private final List<Transaction> log = new ArrayList<>();
    private final List<Object> looks;
    private int lookCount;
    private ObjectsBackend backend;
    private Runnable check;

    /** How many transactions of the log are applied, and how many were in the last Set that was refused. */
    private int applied;

    private int refused;

    /** How many were in the last Set. The server stores that, and never sends an older configuration. */
    private int sent;

    private boolean isCorrecting;

    /** The effects that have consent, of all that waits. */
    private final Set<DestructiveEffect> allowed = new LinkedHashSet<>();

    private record Transaction(Kind kind, Map<String, Integer> before, Map<String, Integer> after) {
        boolean isUndo() {
            return kind == Kind.UNDO || kind == Kind.UNDO_OF_IMPORT;
        }

        boolean edits(String name) {
            return !Objects.equals(before.get(name), after.get(name));
        }
    }

    /** @param looks see {@link #look}; those of the steps that are going to be replayed */
    World(String policy, FakeContext context, List<Object> looks) {
        this.looks = new ArrayList<>(looks);
        this.policy = policy;
        this.context = context;
        judge = new Judge(policy);
        backend = open();
        check = backend.resumeWithoutThreads(Map.of());
    }

    private ObjectsBackend open() {
        try {
            return new ObjectsBackend(registry, registry, new ObjectsSettings(NEVER, NEVER, NEVER), context);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void tell(Told told) {
        judge.see(told, registry.records);
    }

    private Map<String, Integer> configuration() {
        return log.isEmpty() ? Map.of() : log.getLast().after();
    }

    /** @param value null deletes the record */
    boolean set(String name, @Nullable Integer value) {
        Map<String, Integer> next = new TreeMap<>(configuration());
        next.compute(name, (_, _) -> value);
        return commit(Kind.CHANGE, -1, next);
    }

    boolean create(Map<String, Integer> records) {
        return commit(Kind.CHANGE, -1, new TreeMap<>(records));
    }

    boolean undo(int number) {
        if (number >= log.size()) {
            return false;
        }
        Transaction undone = log.get(number);
        Map<String, Integer> next = new TreeMap<>(configuration());
        for (String name : List.of("a", "b")) {
            if (undone.edits(name)) {
                next.compute(name, (_, _) -> undone.before().get(name));
            }
        }
        boolean isOfImport = undone.kind() == Kind.IMPORT || undone.kind() == Kind.UNDO_OF_IMPORT;
        return commit(isOfImport ? Kind.UNDO_OF_IMPORT : Kind.UNDO, number, next);
    }

    boolean importAll() {
        return !registry.failsReads && commit(Kind.IMPORT, -1, new TreeMap<>(registry.records));
    }

    /** As an import, of the managed records only. It is left out where an import does the same. */
    boolean adopt() {
        return !configuration().keySet().containsAll(registry.records.keySet()) && adoptDrift();
    }

    private boolean adoptDrift() {
        Map<String, Integer> next = new TreeMap<>(registry.records);
        next.keySet().retainAll(configuration().keySet());
        return !registry.failsReads && applied == log.size() && commit(Kind.IMPORT, -1, next);
    }

    /** @param value null deletes the record */
    boolean colleague(String name, @Nullable Integer value) {
        if (Objects.equals(registry.records.get(name), value)) {
            return false;
        }
        registry.records.compute(name, (_, _) -> value);
        tell(new Told.ColleagueWrote(name));
        return true;
    }

    boolean toggleRefusals() {
        registry.refuses = !registry.refuses;
        return true;
    }

    boolean toggleReads() {
        registry.failsReads = !registry.failsReads;
        tell(new Told.ReadsFail(registry.failsReads));
        return true;
    }

    boolean loseAnswer() {
        boolean isNew = !registry.losesAnswer;
        registry.losesAnswer = true;
        return isNew;
    }

    boolean correct() {
        compare();
        consent(configuration(), configuration(), false, EffectAnalyzer.Scope.CORRECTION);
        tell(new Told.Correcting());
        isCorrecting = true;
        send();
        return true;
    }

    /** The server repeats what waits, and the periodic checks run. */
    boolean passTime() {
        if (applied < log.size() || isCorrecting) {
            send();
        }
        compare();
        check.run();
        check.run(); // it repeats a write that got no answer
        tell(new Told.Checked(
                backend.observer().orElseThrow().takeCorrections(TARGET).toString()));
        if (policy.equals("adopt")) {
            var _ = adoptDrift();
        }
        return true;
    }

    boolean restart() {
        backend.close();
        backend = open();
        check = backend.resumeWithoutThreads(Map.of());
        refused = 0;
        isCorrecting = false;
        tell(new Told.Restarted());
        send();
        return true;
    }

    /** Ends the faults, and does what the messages advise. */
    void finish() {
        registry.refuses = false;
        registry.failsReads = false;
        tell(new Told.ReadsFail(false));
        registry.losesAnswer = false;
        send();
        var _ = correct();
        judge.requireEnd();
    }

    private void compare() {
        tell(look(() -> {
            Map<String, String> drift = new TreeMap<>();
            try {
                for (Inspector.Difference one :
                        backend.observer().orElseThrow().observe(TARGET, Registry.configuration(configuration()))) {
                    drift.put(one.path().elements().getLast().keys().get("name"), String.valueOf(one.found()));
                }
                return new Told.Compared(drift);
            } catch (BackendException e) {
                return new Told.Compared(null);
            }
        }));
    }

    /** A replay takes the answers of its previews and comparisons from the first run. */
    @SuppressWarnings("unchecked")
    private <T> T look(Supplier<T> question) {
        if (lookCount == looks.size()) {
            looks.add(question.get());
        }
        return (T) looks.get(lookCount++);
    }

    List<Object> looks() {
        return List.copyOf(looks);
    }

    private boolean commit(Kind kind, int undone, Map<String, Integer> next) {
        if (next.equals(configuration())) {
            return false;
        }
        log.add(new Transaction(kind, configuration(), next));
        consent(log.getLast().before(), next, log.getLast().isUndo(), EffectAnalyzer.Scope.CHANGE);
        String preview = applied < log.size() - 1
                ? null
                : look(() -> backend.preview(TARGET, Registry.configuration(next), marks(log.size())).stream()
                        .map(Preview::text)
                        .collect(Collectors.joining("\n")));
        tell(new Told.Committed(log.size() - 1, kind, undone, next, preview));
        send();
        return true;
    }

    /** The user consents to the effects that the kit names, but not to those that it does not know. */
    private void consent(
            Map<String, Integer> before, Map<String, Integer> after, boolean isUndo, EffectAnalyzer.Scope scope) {
        List<DestructiveEffect> effects = look(() -> backend
                .effectAnalyzer()
                .orElseThrow()
                .effects(TARGET, Registry.configuration(before), Registry.configuration(after), isUndo, scope)
                .stream()
                .filter(one -> one.kind() != DestructiveEffect.Kind.UNKNOWN)
                .toList());
        allowed.addAll(effects);
        tell(new Told.Consented(effects.stream()
                .map(one -> one.kind() + " " + one.path().elements().getLast().keys().get("name"))
                .collect(Collectors.toSet())));
    }

    private boolean onlyReleases(Transaction transaction) {
        return transaction.kind() == Kind.UNDO_OF_IMPORT && !policy.equals("adopt");
    }

    /** Sends Sets until all is applied, one gets no answer, or the newest is refused. */
    private void send() {
        Result result;
        int end;
        do {
            int first = Math.max(applied, refused);
            end = Math.max(sent, Math.min(first + 1, log.size()));
            while (end < log.size() && onlyReleases(log.get(end)) == onlyReleases(log.get(end - 1))) {
                end++;
            }
            result = send(end);
        } while (result != Result.PENDING && end < log.size());
    }

    private Result send(int end) {
        Result result = Result.APPLIED;
        String message = "";
        sent = end;
        try {
            if (isCorrecting) {
                backend.prepareCorrection(TARGET);
            }
            backend.apply(TARGET, Registry.configuration(log.get(end - 1).after()), marks(end));
            applied = end;
            if (end == log.size()) {
                allowed.clear();
            }
            message = log.get(end - 1).isUndo() ? backend.remarks(TARGET).toString() : "";
        } catch (BackendException e) {
            result = e instanceof BackendRefusedException ? Result.REFUSED : Result.PENDING;
            refused = result == Result.REFUSED ? end : refused;
            message = e.reason();
        }
        isCorrecting &= result == Result.PENDING;
        tell(new Told.Answered(end - 1, result, message));
        return result;
    }

    private ChangeInfo marks(int end) {
        List<Transaction> all = log.subList(applied, end);
        List<Transaction> untried = log.subList(Math.min(Math.max(applied, refused), end), end);
        boolean isUndo = all.stream().anyMatch(Transaction::isUndo);
        Set<Path> deleted = new HashSet<>();
        for (String name : isUndo ? List.of("a", "b") : List.<String>of()) {
            if (all.stream().noneMatch(one -> one.isUndo() && one.edits(name))
                    && all.stream()
                            .anyMatch(one -> one.edits(name) && !one.after().containsKey(name))) {
                deleted.add(Path.parse("/record[name=" + name + "]"));
            }
        }
        boolean undoesImport = !untried.isEmpty() && untried.stream().allMatch(this::onlyReleases);
        return new ChangeInfo(Optional.empty(), isUndo, false, 0, deleted, !policy.equals("correct"), undoesImport).takingOver(List.copyOf(allowed));
    }
}
