package dev.trimtab.core.runtime.controller;

import dev.trimtab.connections.Loop;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** A controller that does the same work at an interval, in its {@link Loop}. Work that fails is retried after the backoff. It is never interrupted. */
public final class Periodic implements Controller {
    /** For work that stays idle once it is. */
    public static final UnaryOperator<Runnable> NO_SIGNALS = _ -> () -> {};

    private final String name;
    private final boolean leaderOnly;
    private final Duration interval;
    private final Runnable work;
    private boolean due;
    private BooleanSupplier isIdle = () -> false;
    private UnaryOperator<Runnable> signals = NO_SIGNALS;

    private Periodic(String name, boolean leaderOnly, Duration interval, Runnable work) {
        this.name = name;
        this.leaderOnly = leaderOnly;
        this.interval = interval;
        this.work = work;
    }

    /** Work that each node does for itself, first after one interval. */
    public static Periodic onEveryNode(String name, Duration interval, Runnable work) {
        return new Periodic(name, false, interval, work);
    }

    /** Work that only the leader does, first after one interval. */
    public static Periodic onLeader(String name, Duration interval, Runnable work) {
        return new Periodic(name, true, interval, work);
    }

    /** Does the work first at the start. */
    public Periodic startingNow() {
        due = true;
        return this;
    }

    /**
     * Waits for a signal, and does not poll, while there is nothing to do.
     *
     * @param isIdle asked after the work
     * @param signals calls its argument after whatever may end the idle time, until its result is run
     */
    public Periodic idleWhile(BooleanSupplier isIdle, UnaryOperator<Runnable> signals) {
        this.isIdle = isIdle;
        this.signals = signals;
        return this;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public boolean isLeaderOnly() {
        return leaderOnly;
    }

    @Override
    public void run(Context context) throws InterruptedException {
        context.sleep(due ? Duration.ZERO : interval);
        due = true;
        Runnable unwatch = signals.apply(context.loop()::wake);
        try {
            context.loop().run(() -> {
                work.run();
                context.succeeded();
                return Loop.Pause.polling(interval, isIdle.getAsBoolean());
            });
        } finally {
            unwatch.run();
        }
    }

    @Override
    public boolean isInterruptible() {
        return false;
    }

    @Override
    public Thread.Builder thread() {
        return Thread.ofPlatform().daemon();
    }
}
