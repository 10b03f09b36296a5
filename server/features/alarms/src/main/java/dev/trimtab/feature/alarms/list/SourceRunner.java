package dev.trimtab.feature.alarms.list;

import dev.trimtab.connections.Loop;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.model.TargetId;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks one source again and again, with about a fiftieth of one processor at most. */
final class SourceRunner implements Controller {
    private static final int COST_FACTOR = 50;
    /** A check that is slow once, as the first one is, delays no other. */
    private static final Duration BURST = Duration.ofSeconds(10);

    private static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(30);
    private static final Duration STALE = Duration.ofMinutes(1);

    private final AlarmSource source;
    private final Set<String> types;
    private final AlarmList list;
    private final Targets targets;
    private final Debounce debounce = new Debounce();

    /** By {@link System#nanoTime}: when the processor time so far is paid off. */
    private long paidAt = System.nanoTime();

    private volatile long checkedAt = System.nanoTime();
    private volatile String problem = "has not run yet";

    SourceRunner(AlarmSource source, AlarmList list, Targets targets) {
        this.source = source;
        this.types = source.types().stream().map(AlarmType::name).collect(Collectors.toSet());
        this.list = list;
        this.targets = targets;
    }

    @Override
    public String name() {
        return "alarm-sources";
    }

    @Override
    public String subject() {
        return source.name();
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public Thread.Builder thread() {
        return Thread.ofPlatform().daemon();
    }

    /** Why its alarms may be out of date; empty if they are not. */
    Optional<String> unchecked() {
        boolean isLate =
                System.nanoTime() - checkedAt > STALE.plus(source.interval()).toNanos();
        return Optional.of(isLate && problem.isEmpty() ? "is late" : problem)
                .filter(reason -> !reason.isEmpty())
                .map(reason -> "The check of " + source.name() + " " + reason + ".");
    }

    @Override
    public void run(Controller.Context context) throws InterruptedException {
        Loop loop = context.loop();
        Runnable unwatch = targets.changes()
                .watch(
                        source.followsSystem() ? Set.of(Aspect.CONFIGURATION, Aspect.STATUS) : Set.of(Aspect.values()),
                        loop::wake);
        try {
            loop.run(() -> pass(context));
        } finally {
            unwatch.run();
        }
    }

    private Loop.Pause pass(Controller.Context context) throws InterruptedException {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadCpuTime();
        boolean isQuiet = check();
        context.succeeded();
        long now = System.nanoTime();
        paidAt = Math.min(
                Math.max(paidAt, now) + COST_FACTOR * (threads.getCurrentThreadCpuTime() - before),
                now + BURST.plus(PAUSE_MAX).toNanos());
        Duration step = source.followsSystem() ? PAUSE_MIN : source.interval();
        context.sleep(Duration.ofNanos(paidAt - now).minus(BURST).minus(step));
        return new Loop.Pause(
                step,
                Loop.Pause.polling(source.interval(), isQuiet && source.isIdle())
                        .longest());
    }

    /** Returns whether the source has no findings and no raised alarms, and so no delay that could end. */
    boolean check() throws InterruptedException {
        var check = new Check(list::isRaised, list::closedAt);
        Set<TargetId> loading = Set.copyOf(targets.loading());
        try {
            check.keep(id -> loading.contains(id.target()));
            source.check(check);
            list.update(types, debounce, check);
        } catch (RuntimeException e) {
            problem = "has failed";
            throw e;
        }
        checkedAt = System.nanoTime();
        problem = check.hasOverflowed() ? "finds more than " + Check.FOUND_MAX + " alarms, and leaves some out" : "";
        return check.found().isEmpty() && !list.hasRaised(types);
    }
}
