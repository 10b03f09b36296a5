package dev.trimtab.testing.run;

import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Writes what became of each test, as lines with tabs between their fields.
 *
 * <ul>
 *   <li>{@code passed}, {@code failed} or {@code skipped}, the test, why it failed or was skipped, and the display names from the test up to its class
 *   <li>{@code time}, a class, its milliseconds, and the milliseconds of processor time that this JVM has used meanwhile
 *   <li>{@code end}, which is missing if the JVM ended early
 * </ul>
 */
final class Results implements TestExecutionListener {
    private final PrintStream file;
    private final Map<TestIdentifier, Times> started = new ConcurrentHashMap<>();
    private volatile @Nullable TestPlan plan;

    private record Times(Duration clock, Duration processor) {
        static Times now() {
            return new Times(
                    Duration.ofNanos(System.nanoTime()),
                    ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO));
        }
    }

    Results(PrintStream file) {
        this.file = file;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan begun) {
        plan = begun;
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (test.getSource().orElse(null) instanceof ClassSource type
                && test.getUniqueIdObject().getSegments().size() == 2) { // the engine, and a top-level class
            System.out.println("== " + type.getClassName());
            started.put(test, Times.now());
        }
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        skip(test, reason);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case FAILED ->
                writeOutcome(
                        "failed",
                        test,
                        result.getThrowable().map(Results::cause).orElse(""));
            case ABORTED ->
                skip(test, result.getThrowable().map(Throwable::getMessage).orElse(""));
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    writeOutcome("passed", test, "");
                }
            }
        }
        Times before = started.remove(test);
        if (before != null) {
            Times now = Times.now();
            write(List.of(
                    "time",
                    TestName.of(plan(), test),
                    Long.toString(now.clock().minus(before.clock()).toMillis()),
                    Long.toString(now.processor().minus(before.processor()).toMillis())));
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan finished) {
        write(List.of("end"));
    }

    private static String cause(Throwable failure) {
        return "%.300s%s"
                .formatted(
                        failure,
                        Arrays.stream(failure.getStackTrace())
                                .filter(frame -> frame.getClassName().startsWith("dev.trimtab"))
                                .limit(3)
                                .map(frame -> " at " + frame.getFileName() + ":" + frame.getLineNumber())
                                .collect(Collectors.joining()));
    }

    private void skip(TestIdentifier test, String reason) {
        if (test.isTest() || test.getSource().orElse(null) instanceof MethodSource) {
            writeOutcome("skipped", test, reason);
        } else {
            plan().getChildren(test).forEach(child -> skip(child, reason));
        }
    }

    private void writeOutcome(String outcome, TestIdentifier test, String reason) {
        var fields = new ArrayList<>(List.of(outcome, TestName.of(plan(), test), reason));
        TestIdentifier level = test;
        while (level.getParentId().isPresent()) {
            fields.add(level.getDisplayName());
            level = plan().getParent(level).orElseThrow();
        }
        write(fields);
    }

    private void write(List<String> fields) {
        file.println(
                fields.stream().map(text -> text.replaceAll("\\p{Cntrl}", " ")).collect(Collectors.joining("\t")));
    }

    private TestPlan plan() {
        return Objects.requireNonNull(plan);
    }
}
