package dev.trimtab.testing.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * Runs the tests in each folder {@code test-classes} of the class path, in its order: {@code Main RESULTS TAGS [PATTERN...]}.
 *
 * <p>RESULTS is the file for {@link Results}, TAGS a tag expression of JUnit, and the patterns are a {@link Selection}. Only failures go
 * to the standard output. What the tests print goes to the standard error.
 */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) throws IOException {
        PrintStream terminal = System.out;
        System.setOut(System.err);
        var selection = new Selection(List.of(arguments).subList(2, arguments.length));
        LauncherDiscoveryRequest request = LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClasspathRoots(testFolders()))
                .filters(selection.classes(), selection.methods(), TagFilter.includeTags(arguments[1]))
                .build();
        String repeat = System.getProperty("trimtab.repeat", "./trimtab test");
        var failures = new Failures(terminal, repeat);
        var watchdog = new Watchdog(terminal, Duration.parse(System.getProperty("trimtab.watchdog", "P1D")), repeat);
        watchdog.start();
        try (var file = new PrintStream(arguments[0], UTF_8);
                var session = LauncherFactory.openSession()) {
            session.getLauncher().execute(request, new Results(file), failures, watchdog);
        }
        System.exit(0); // a test may have left threads
    }

    private static Set<Path> testFolders() {
        return Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(Path::of)
                .filter(entry -> entry.endsWith("test-classes"))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }
}
