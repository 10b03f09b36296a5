package dev.trimtab.testing;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Checks what {@link Needs} names. */
final class NeedsCondition implements ExecutionCondition {
    private static final Path STAMPS = Path.of(System.getProperty("trimtab.home"), ".tools/stamps");

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        Optional<String> missing = AnnotationSupport.findAnnotation(context.getElement(), Needs.class)
                .flatMap(NeedsCondition::missing);
        if (missing.isEmpty()) {
            return ConditionEvaluationResult.enabled("its programs are installed");
        }
        if (!System.getenv().getOrDefault("CI", "").isEmpty()) {
            throw new IllegalStateException(missing.get());
        }
        return ConditionEvaluationResult.disabled(missing.get());
    }

    private static Optional<String> missing(Needs needs) {
        return Stream.concat(
                        Arrays.stream(needs.value())
                                .filter(name -> !isInstalled(name))
                                .map(name -> name + " is not installed: test/tools/install.sh " + name),
                        Arrays.stream(needs.onPath())
                                .filter(name -> !isOnPath(name))
                                .map(name -> name + " is not on the PATH"))
                .findFirst();
    }

    /** The script leaves a file {@code NAME-VERSION} for each program that works. */
    private static boolean isInstalled(String name) {
        String[] stamps = STAMPS.toFile().list();
        return stamps != null && Arrays.stream(stamps).anyMatch(stamp -> stamp.startsWith(name + "-"));
    }

    private static boolean isOnPath(String name) {
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, name)));
    }
}
