package dev.trimtab.feature.alarms.route;

import com.google.common.base.Ticker;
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
    private final Ticker ticker;
    private volatile Outcome outcome = new Outcome(null, "", false);
    private int failures;
    /** By {@link #ticker}, which no wrong clock moves. */
    private long nextRound;

    private long nextNews;
    private long nextRepeat;

    /**
     * How it went last.
     *
     * @param success null if nothing has been taken since this node leads
     * @param error empty after a success
     * @param isPartial whether the error is of some recipients only
     */
    record Outcome(@Nullable Instant success, String error, boolean isPartial) {}

    /** Makes the receiver for one round: settings and credentials may have changed. */
    @FunctionalInterface
    interface Opener {
        Receiver open() throws DeliveryException, InterruptedException;
    }

    Delivery(Outbox outbox, InstantSource clock, Ticker ticker) {
        this.ticker = ticker;
        nextRound = ticker.read();
        nextNews = nextRound;
        nextRepeat = nextRound;
        this.outbox = outbox;
        this.clock = clock;
    }

    Outcome outcome() {
        return outcome;
    }

    /** Sends what is due, unless it is too early after a failure or after the last news. Repeats do not wait for news. */
    void round(Route route, Situation now, Opener opener) throws InterruptedException {
        List<Notice.Event> waiting = outbox.due(now, clock.instant(), route.collectFor());
        List<Notice.Event> due = ticker.read() - nextNews >= 0 ? waiting : List.of();
        boolean repeats = route.destination() instanceof Route.Alertmanager && ticker.read() - nextRepeat >= 0;
        if (ticker.read() - nextRound < 0
                || (due.isEmpty() && (!repeats || outbox.repeated(now).isEmpty()))) {
            return;
        }
        try {
            Receiver receiver = opener.open();
            String error = "";
            for (List<Notice.Event> some : Lists.partition(due, receiver.eventsMax())) {

                try {
                    error = send(
                            receiver,
                            some.stream().sorted(Notice.Event.WORST_FIRST).toList());
                } catch (DeliveryException e) {
                    if (e.retryAfter().isEmpty()) {
                        outbox.postpone(some);
                    }
                    throw e;
                }
                outbox.delivered(some);
            }
            if (!due.isEmpty()) {
                nextNews = ticker.read() + route.collectFor().toNanos();
            }
            if (repeats) {
                for (List<Notice.Event> some : Lists.partition(outbox.repeated(now), receiver.eventsMax())) {
                    receiver.send(some);
                }
                nextRepeat = ticker.read() + AlertmanagerReceiver.REPEAT.toNanos();
            }
            failures = 0;
            outcome = new Outcome(clock.instant(), error, !error.isEmpty());
        } catch (DeliveryException e) {
            failed(String.valueOf(e.getMessage()), e.retryAfter().orElse(Duration.ZERO));
        } catch (CredentialsException e) {
            failed(String.valueOf(e.getMessage()));
        }
    }

    /** Gives the error of those recipients that have not got them, if others have. */
    private static String send(Receiver receiver, List<Notice.Event> events)
            throws DeliveryException, InterruptedException {
        try {
            receiver.send(events);
            return "";
        } catch (DeliveryException e) {
            if (!e.isPartial()) {
                throw e;
            }
            return String.valueOf(e.getMessage());
        }
    }

    /** A round has failed. */
    void failed(String error) {
        failed(error, Duration.ZERO);
    }

    private void failed(String error, Duration retryAfter) {
        nextRound = ticker.read() + Math.max(RETRY.after(++failures).toNanos(), retryAfter.toNanos());
        outcome = new Outcome(outcome.success(), error, false);
    }

    /** Sends one event now. */
    Outcome test(Notice notice, Opener opener) throws InterruptedException {
        Outcome tested;
        try {
            String error =
                    send(opener.open(), List.of(new Notice.Event(Notice.TEST, notice, null, false, clock.instant())));
            tested = new Outcome(error.isEmpty() ? clock.instant() : outcome.success(), error, !error.isEmpty());
        } catch (DeliveryException | CredentialsException e) {
            tested = new Outcome(outcome.success(), String.valueOf(e.getMessage()), false);
        }
        outcome = tested;
        return tested;
    }
}
