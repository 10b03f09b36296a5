package dev.trimtab.testing.run;

import java.io.PrintStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Prints the first failures as they happen, each with the command that repeats it. The log has all, with their stack traces. */
final class Failures implements TestExecutionListener {
    private static final int PRINTED_MAX = 5;
    private static final int LINES_MAX = 20;
    private static final int LINE_LENGTH_MAX = 300;
    private static final int FRAMES_MAX = 3;

    private final PrintStream terminal;
    private final String command;
    private final AtomicInteger count = new AtomicInteger();
    private volatile @Nullable TestPlan plan;

    /** @param command runs the test whose name follows it */
    Failures(PrintStream terminal, String command) {
        this.terminal = terminal;
        this.command = command;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan started) {
        plan = started;
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (result.getStatus() != TestExecutionResult.Status.FAILED) {
            return;
        }
        String name = TestName.of(Objects.requireNonNull(plan), test);
        boolean addsNothing = name.endsWith(test.getDisplayName().replaceFirst("\\(.*\\)$", ""));
        String title = "FAILED " + name + (addsNothing ? "" : ": " + test.getDisplayName());
        Throwable cause = result.getThrowable().orElseGet(AssertionError::new);
        System.err.println(title);
        cause.printStackTrace(System.err);
        if (count.incrementAndGet() <= PRINTED_MAX) {
            // In one piece, since other JVMs print to the same terminal.
            terminal.print("\n" + title + "\n" + summary(cause) + "  repeat it with: " + command + " " + name + "\n\n");
            terminal.flush();
        }
    }

    private static String summary(Throwable cause) {
        Stream<String> frames = Arrays.stream(cause.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("dev.trimtab.")
                        && !frame.getClassName().startsWith(Failures.class.getPackageName()))
                .limit(FRAMES_MAX)
                .map(frame -> "at " + frame);
        return Stream.concat(cause.toString().lines().limit(LINES_MAX), frames)
                .map(line -> "    " + line.substring(0, Math.min(line.length(), LINE_LENGTH_MAX)) + "\n")
                .collect(Collectors.joining());
    }
}
