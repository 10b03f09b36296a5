package dev.trimtab.instruments;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggingEvent;
import com.google.common.collect.Sets;
import dev.trimtab.instruments.trace.Timelines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

class JsonLogTest {
    /** Keys whose values may quote the configuration. */
    private static final Set<String> WITH_VALUES = Set.of("reason", "result", "object", "imsi", "observed");

    @Test
    void argumentsAndUnknownKeysAreLeftOut() {
        var context = new LoggerContext();
        var encoder = new JsonLog(new Timelines());
        encoder.setContext(context);
        encoder.start();
        var event = new LoggingEvent("", context.getLogger("a"), Level.WARN, "no {}", null, new Object[] {"hunter2"});
        event.setKeyValuePairs(List.of(new KeyValuePair("observed", "hunter2"), new KeyValuePair("target", "acme")));

        assertThat(new String(encoder.encode(event), UTF_8)).contains("acme").doesNotContain("hunter2");
    }

    @Test
    void everyKeyOfTheServerIsKnownToHaveValuesOrNot() throws IOException {
        Pattern key = Pattern.compile("addKeyValue\\(\\s*\"([^\"]+)\"");
        Set<String> keys = new TreeSet<>();
        for (String folder : List.of("server", "workflow", "adapters")) {
            for (Path file : sources(Path.of(System.getProperty("trimtab.home"), folder))) {
                key.matcher(Files.readString(file)).results().forEach(found -> keys.add(found.group(1)));
            }
        }

        assertThat(Sets.difference(keys, JsonLog.WITHOUT_VALUES)).isEqualTo(WITH_VALUES);
    }

    /** Other modules' tests write to their build folders meanwhile. */
    private static List<Path> sources(Path folder) throws IOException {
        List<Path> found = new ArrayList<>();
        boolean isModule = Files.exists(folder.resolve("pom.xml"));
        try (Stream<Path> children = Files.list(folder)) {
            for (Path child : children.toList()) {
                if (child.toString().endsWith(".java") && child.toString().contains("/src/main/")) {
                    found.add(child);
                } else if (Files.isDirectory(child) && !(isModule && child.endsWith("target"))) {
                    found.addAll(sources(child));
                }
            }
        }
        return found;
    }
}
