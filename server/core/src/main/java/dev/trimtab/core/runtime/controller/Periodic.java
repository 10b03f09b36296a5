package dev.trimtab.core.runtime.controller;

import java.time.Duration;

/** A controller that does the same work at an interval. Work that fails is retried after the backoff. It is never interrupted. */
public final class Periodic implements Controller {
    private final String name;
    private final boolean leaderOnly;
    private final Duration interval;
    private final Runnable work;
    private boolean due;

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
        while (context.sleep(due ? Duration.ZERO : interval)) {
            due = true;
            work.run();
            due = false;
            context.succeeded();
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
