package dev.trimtab.testing.run;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Halts a JVM in which no test has ended for too long. JUnit's timeout only interrupts, which a deadlock and a shutdown hook ignore. */
final class Watchdog implements TestExecutionListener {
    private static final int THREADS_MAX = 8;
    private static final int FRAMES_MAX = 40;

    private final Semaphore progress = new Semaphore(0);
    private final PrintStream terminal;
    private final Duration timeout;
    private final String command;
    private volatile @Nullable TestPlan plan;
    private volatile String last = "";

    /** @param command runs the test whose name follows it */
    Watchdog(PrintStream terminal, Duration timeout, String command) {
        this.command = command;
        this.terminal = terminal;
        this.timeout = timeout;
    }

    /** Call it on the thread that runs the tests. */
    void start() {
        Thread tests = Thread.currentThread();
        Thread.ofPlatform().daemon().name("watchdog").start(() -> watch(tests));
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        last = TestName.of(Objects.requireNonNull(plan), test);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        progress.release();
    }

    private void watch(Thread tests) {
        try {
            while (progress.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
                progress.drainPermits();
            }
            report(tests);
        } catch (InterruptedException _) {
            return;
        }
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
        Runtime.getRuntime().halt(1);
    }

    /** The log gets all threads. The terminal, which is all that a CI may keep, gets the test's and those that are blocked or closing. */
    private void report(Thread tests) {
        ThreadInfo[] threads = ManagementFactory.getThreadMXBean().dumpAllThreads(false, false);
        Arrays.stream(threads).map(thread -> stack(thread, Integer.MAX_VALUE)).forEach(System.err::print);
        String title = "\nHANGS " + last + ": no test has ended for " + timeout.toSeconds() + " s\n";
        terminal.print(Arrays.stream(threads)
                .filter(thread -> thread.getThreadId() == tests.threadId() || isSuspect(thread))
                .limit(THREADS_MAX)
                .map(thread -> stack(thread, FRAMES_MAX))
                .collect(Collectors.joining("", title, "  repeat it with: " + command + " " + last + "\n")));
        terminal.flush();
    }

    private static boolean isSuspect(ThreadInfo thread) {
        return thread.getThreadState() == Thread.State.BLOCKED
                || Arrays.stream(thread.getStackTrace())
                        .anyMatch(frame -> frame.getMethodName().equals("close"));
    }

    private static String stack(ThreadInfo thread, int frames) {
        String owner = thread.getLockOwnerName() == null ? "" : ", held by " + thread.getLockOwnerName();
        return Arrays.stream(thread.getStackTrace())
                .limit(frames)
                .map(frame -> "    at " + frame + "\n")
                .collect(Collectors.joining(
                        "", "  " + thread.getThreadName() + " " + thread.getThreadState() + owner + "\n", ""));
    }
}
