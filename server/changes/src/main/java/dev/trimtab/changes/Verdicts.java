package dev.trimtab.changes;

import dev.trimtab.core.authz.Principal;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Follows the changes that have been handed over. Thread-safe. */
public record Verdicts(Supplier<DeferredChanges> feature) {
    private static final Duration POLL = Duration.ofMillis(200);

    /** A change that is hidden from the reader is not found. */
    public Verdict of(Principal reader, String id) {
        return feature.get().verdict(reader, id);
    }

    /** Returns the verdict, or an open one when the time is over, the client has left or the server stops. */
    public Verdict await(Principal reader, String id, Duration patience, BooleanSupplier abandoned) {
        long begun = System.nanoTime();
        Verdict verdict = of(reader, id);
        try {
            while (verdict.stand() == Verdict.Stand.OPEN
                    && patience.compareTo(Duration.ofNanos(System.nanoTime() - begun)) > 0
                    && !abandoned.getAsBoolean()) {
                Thread.sleep(POLL);
                verdict = of(reader, id);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return verdict;
    }

    /** Ends a change that waits or runs, and undoes what it has done. Any other change stays as it is. */
    public void abort(Principal principal, String id, String reason) {
        feature.get().abort(principal, id, reason);
    }
}
