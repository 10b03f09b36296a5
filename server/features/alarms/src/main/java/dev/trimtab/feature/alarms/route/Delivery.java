package dev.trimtab.feature.alarms.route;

import com.google.common.collect.Lists;
import dev.trimtab.connections.Backoff;
import dev.trimtab.connections.CredentialsException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The deliveries of one route, with their retries. One round runs at a time; the rest is thread-safe. */
final class Delivery {
    private static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

    private final Outbox outbox;
    private final InstantSource clock;
    private volatile Outcome outcome = new Outcome(null, "");
    private int failures;
    /** By {@link System#nanoTime}, which no wrong clock moves. */
    private long nextRound = System.nanoTime();

    private long nextRepeat = System.nanoTime();

    /**
     * How it went last.
     *
     * @param success null if nothing has been taken since this node leads
     * @param error empty after a success
     */
    record Outcome(@Nullable Instant success, String error) {}

    /** Makes the receiver for one round: settings and credentials may have changed. */
    @FunctionalInterface
    interface Opener {
        Receiver open() throws DeliveryException;
    }

    Delivery(Outbox outbox, InstantSource clock) {
        this.outbox = outbox;
        this.clock = clock;
    }

    Outcome outcome() {
        return outcome;
    }

    /** Sends what is due, unless it is too early after a failure or after the last news. */
    void round(Route route, Situation now, Opener opener) throws InterruptedException {
        List<Notice.Event> due = outbox.due(now, clock.instant(), route.collectFor());
        boolean repeats = route.destination() instanceof Route.Alertmanager && System.nanoTime() - nextRepeat >= 0;
        List<Notice.Event> repeated = repeats ? outbox.repeated(now) : List.of();
        if (System.nanoTime() - nextRound < 0 || (due.isEmpty() && repeated.isEmpty())) {
            return;
        }
        try {
            Receiver receiver = opener.open();
            for (List<Notice.Event> some : Lists.partition(due, receiver.eventsMax())) {
                outbox.postpone(some, clock.instant().minus(route.collectFor()));
                receiver.send(some);
                outbox.delivered(some);
            }
            for (List<Notice.Event> some : Lists.partition(repeated, receiver.eventsMax())) {
                receiver.send(some);
            }
            if (repeats) {
                nextRepeat = System.nanoTime() + AlertmanagerReceiver.REPEAT.toNanos();
            }
            failures = 0;
            nextRound = System.nanoTime() + route.collectFor().toNanos();
            outcome = new Outcome(clock.instant(), "");
        } catch (DeliveryException | CredentialsException e) {
            failed(String.valueOf(e.getMessage()));
        }
    }

    /** A round has failed. */
    void failed(String error) {
        nextRound = System.nanoTime() + RETRY.after(++failures).toNanos();
        outcome = new Outcome(outcome.success(), error);
    }

    /** Sends one event now. Gives why that has failed; empty after a success. */
    String test(Notice notice, Opener opener) throws InterruptedException {
        try {
            opener.open().send(List.of(new Notice.Event("test", notice, null, false)));
            outcome = new Outcome(clock.instant(), "");
            return "";
        } catch (DeliveryException | CredentialsException e) {
            outcome = new Outcome(outcome.success(), String.valueOf(e.getMessage()));
            return String.valueOf(e.getMessage());
        }
    }
}
