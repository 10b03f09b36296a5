package dev.trimtab.workflow;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.joni.Matcher;
import org.joni.Option;

/** Interrupts a search of Joni that takes too long, or whose backtracking stack grows too large. Joni has no limit for the stack. */
final class RegexWatchdog {
    /** Counted in polls, so that a pause of the whole process does not count. */
    private static final Duration TIME_MAX = Duration.ofSeconds(1);

    private static final Duration POLL = Duration.ofMillis(5);
    /** An entry takes about 40 bytes. */
    private static final int STACK_MAX = 500_000;

    private static final VarHandle STACK_SIZE = stackSize();
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private final Matcher matcher;
    private long polls;
    private volatile String reason = "";

    private RegexWatchdog(Matcher matcher) {
        this.matcher = matcher;
    }

    private static VarHandle stackSize() {
        try {
            Class<?> machine = Class.forName("org.joni.StackMachine");
            return MethodHandles.privateLookupIn(machine, MethodHandles.lookup())
                    .findVarHandle(machine, "stk", int.class);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Joni keeps its stack elsewhere", e);
        }
    }

    private static ScheduledThreadPoolExecutor timer() {
        var timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("trimtab-regex-watchdog").factory());
        timer.setRemoveOnCancelPolicy(true);
        timer.setKeepAliveTime(1, TimeUnit.MINUTES);
        timer.allowCoreThreadTimeOut(true);
        return timer;
    }

    /**
     * Whether there is a match between two offsets.
     *
     * @throws Budget.ExceededException if the search was interrupted
     */
    static boolean search(Matcher matcher, int from, int to) {
        var watchdog = new RegexWatchdog(matcher);
        ScheduledFuture<?> polling =
                TIMER.scheduleWithFixedDelay(watchdog::poll, POLL.toNanos(), POLL.toNanos(), TimeUnit.NANOSECONDS);
        try {
            int found = matcher.search(from, to, Option.NONE);
            if (!watchdog.reason.isEmpty()) {
                throw new Budget.ExceededException(watchdog.reason);
            }
            return found >= 0;
        } finally {
            polling.cancel(false);
        }
    }

    private void poll() {
        polls++;
        if ((int) STACK_SIZE.getOpaque(matcher) > STACK_MAX) {
            interrupt("a regular expression needs more than " + STACK_MAX + " backtracking points");
        } else if (polls > TIME_MAX.dividedBy(POLL)) {
            interrupt("a regular expression takes more than " + TIME_MAX.toSeconds() + " s");
        }
    }

    private void interrupt(String why) {
        reason = why;
        matcher.interrupt();
    }
}
