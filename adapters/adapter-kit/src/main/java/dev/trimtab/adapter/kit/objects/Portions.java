package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends long changes to one system in turns: the objects of a {@link BulkWriter}, and split batches. Not thread-safe. */
final class Portions {

    private static final Logger log = LoggerFactory.getLogger(Portions.class);

    private final URI system;
    private final Optional<BulkWriter> bulk;
    private final Ledgers ledgers;
    private final SystemsHealth health;
    private final Duration turn;
    private final Runnable wake;
    private final BooleanSupplier isAwaited;

    /**
     * @param turn after this time no further portion begins, so that the client gets an answer and other targets get the system
     * @param wake has the check go on with the rest
     * @param isAwaited whether somebody else waits for the system
     */
    Portions(
            URI system,
            Optional<BulkWriter> bulk,
            Ledgers ledgers,
            SystemsHealth health,
            Duration turn,
            Runnable wake,
            BooleanSupplier isAwaited) {
        this.isAwaited = isAwaited;
        this.system = system;
        this.bulk = bulk;
        this.ledgers = ledgers;
        this.health = health;
        this.turn = turn;
        this.wake = wake;
    }

    @FunctionalInterface
    interface Step<T> {
        void take(T portion) throws BackendException;
    }

    boolean has(ObjectKey key) {
        return bulk.isPresent() && bulk.get().kind().equals(key.kind());
    }

    /** The plan without what {@link #put} and {@link #delete} do. */
    Plan rest(Plan plan) {
        return bulk.isEmpty()
                ? plan
                : new Plan(
                        plan.puts().stream()
                                .filter(object -> !has(object.key()))
                                .toList(),
                        plan.returned(),
                        plan.deletes().stream().filter(key -> !has(key)).toList());
    }

    void put(TargetId target, URI endpoint, Plan plan, Goal goal) throws BackendException {
        List<WantedObject> puts =
                plan.puts().stream().filter(object -> has(object.key())).toList();
        if (puts.isEmpty()) {
            return;
        }
        BulkWriter writer = bulk.orElseThrow();
        Ledger ledger = ledgers.of(target);
        long all = goal.all().stream().filter(object -> has(object.key())).count();
        IntFunction<String> progress = left -> String.format(
                Locale.ROOT, "sending %s to %s: %,d of %,d done", writer.plural(), endpoint, all - left, all);
        run(target, puts, goal, progress, portion -> {
            ledgers.claim(target, portion, Map.of());
            try {
                writer.put(endpoint, portion);
                portion.forEach(ledger::noteAccepted);
            } finally {
                ledger.noteEnded(portion);
            }
            log(target, portion.size(), "objects accepted");
        });
    }

    void delete(TargetId target, URI endpoint, Plan plan, Goal goal) throws BackendException {
        Ledger ledger = ledgers.of(target);
        List<ObjectKey> deletes = plan.deletes().stream().filter(this::has).toList();
        if (deletes.isEmpty()) {
            return;
        }
        BulkWriter writer = bulk.orElseThrow();
        IntFunction<String> progress =
                left -> String.format(Locale.ROOT, "removing %s from %s: %,d left", writer.plural(), endpoint, left);
        run(target, deletes, goal, progress, portion -> {
            portion.forEach(ledger::doubt);
            ledger.save();
            writer.delete(endpoint, portion);
            portion.forEach(key -> ledger.noteDeleted(system, key));
            log(target, portion.size(), "objects deleted");
        });
    }

    /** Sends the batches of {@link SystemClient#split} until the turn is over, and at least one. */
    void inTurns(URI endpoint, List<Plan> batches, Step<Plan> step) throws BackendException {
        Instant end = Instant.now().plus(turn);
        int left = batches.stream().mapToInt(batch -> batch.keys().size()).sum();
        for (Plan batch : batches) {
            step.take(batch);
            left -= batch.keys().size();
            if (left > 0 && (isAwaited.getAsBoolean() || Instant.now().isAfter(end))) {
                wake.run();
                throw BackendUnavailableException.unfinished(
                        String.format(Locale.ROOT, "sending objects to %s: %,d left", endpoint, left));
            }
        }
    }

    /** @param progress gets how many are left */
    private <T> void run(TargetId target, List<T> all, Goal goal, IntFunction<String> progress, Step<List<T>> step)
            throws BackendException {
        Instant end = Instant.now().plus(turn);
        boolean isShown =
                all.size() > BulkWriter.PORTION_MAX || goal.transaction().isEmpty(); // a small change is pending anyway
        for (int from = 0; from < all.size(); from += BulkWriter.PORTION_MAX) {
            String reason = progress.apply(all.size() - from);
            // A system that nobody needs any more could be given up after an unfinished turn.
            if (from > 0 && !goal.all().isEmpty() && Instant.now().isAfter(end)) {
                wake.run();
                throw BackendUnavailableException.unfinished(reason);
            }
            if (isShown) {
                health.underWay(target, system, reason);
            }
            step.take(all.subList(from, Math.min(from + BulkWriter.PORTION_MAX, all.size())));
        }
        if (isShown) {
            health.underWay(target, system, progress.apply(0));
        }
    }

    private void log(TargetId target, int count, String message) {
        log.atInfo()
                .addKeyValue("target", target)
                .addKeyValue("system", system)
                .addKeyValue("kind", bulk.orElseThrow().kind())
                .addKeyValue("count", count)
                .log(message);
    }
}
