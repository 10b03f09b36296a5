package dev.trimtab.workflow;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.joni.Matcher;
import org.joni.Option;
import org.joni.Regex;
import org.jspecify.annotations.Nullable;

/** Interrupts a search of Joni that takes too long, or whose backtracking stack grows too large. Joni has no limit for the stack. */
final class RegexWatchdog {
    /** Counted in polls, so that a pause of the whole process does not count. */
    private static final Duration TIME_MAX = Duration.ofSeconds(1);

    /** How long a search may keep the carrier of a virtual thread, which it never yields. */
    private static final Duration BRIEF = Duration.ofMillis(10);

    private static final Duration POLL = Duration.ofMillis(5);
    /** An entry takes about 40 bytes. */
    private static final int STACK_MAX = 500_000;

    private static final VarHandle STACK_SIZE = stackSize();
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private final Matcher matcher;
    private final int length;
    private final Duration timeMax;
    private long polls;
    private boolean isFound;
    private volatile String reason = "";

    private RegexWatchdog(Regex regex, byte[] text, Duration timeMax) {
        this.matcher = regex.matcher(text);
        this.length = text.length;
        this.timeMax = timeMax;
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
     * The first match from an offset on; null if there is none. A search that is not brief is repeated on a thread of its own.
     *
     * @throws Budget.ExceededException if the search was interrupted
     */
    static @Nullable Matcher search(Regex regex, byte[] text, int from) {
        RegexWatchdog done = new RegexWatchdog(regex, text, BRIEF).run(from);
        if (!done.reason.isEmpty()) {
            Budget.present().requirePermit();
            done = CompletableFuture.supplyAsync(
                            () -> new RegexWatchdog(regex, text, TIME_MAX).run(from),
                            Thread.ofPlatform().daemon().name("trimtab-regex")::start)
                    .join();
        }
        if (!done.reason.isEmpty()) {
            throw new Budget.ExceededException(done.reason);
        }
        return done.isFound ? done.matcher : null;
    }

    private RegexWatchdog run(int from) {
        ScheduledFuture<?> polling =
                TIMER.scheduleWithFixedDelay(this::poll, POLL.toNanos(), POLL.toNanos(), TimeUnit.NANOSECONDS);
        try {
            isFound = matcher.search(from, length, Option.NONE) >= 0;
            return this;
        } finally {
            polling.cancel(false);
        }
    }

    private void poll() {
        polls++;
        if ((int) STACK_SIZE.getOpaque(matcher) > STACK_MAX) {
            interrupt("a regular expression needs more than " + STACK_MAX + " backtracking points");
        } else if (polls > timeMax.dividedBy(POLL)) {
            interrupt("a regular expression takes more than " + TIME_MAX.toSeconds() + " s");
        }
    }

    private void interrupt(String why) {
        reason = why;
        matcher.interrupt();
    }
}
