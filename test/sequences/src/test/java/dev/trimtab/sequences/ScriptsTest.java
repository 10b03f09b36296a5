package dev.trimtab.sequences;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.google.common.io.Resources;
import dev.trimtab.feature.services.render.OwnershipTable;
import dev.trimtab.feature.services.render.OwnershipTable.OwnerEvent;
import dev.trimtab.feature.services.render.OwnershipTable.ValueEvent;
import dev.trimtab.feature.services.render.OwnershipTable.ValueState;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/** Runs the scripts that lie beside the scenarios, with all invariants. */
class ScriptsTest {
    private static final Path RECORD = Path.of(System.getProperty("trimtab.home"), "docs/adr/0110-services.md");

    @TempDir
    private Path folder;

    static List<String> script() throws IOException, URISyntaxException {
        Path all = Path.of(Resources.getResource("sequences").toURI());
        try (Stream<Path> files = Files.walk(all)) {
            return files.map(file -> all.relativize(file).toString())
                    .filter(name -> name.endsWith(".script"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource
    void script(String name) {
        Scenarios.sequences(name.substring(0, name.indexOf('/')), folder).run(Scenarios.text(name));
    }

    @Test
    void scriptsReachEveryCellOfTheOwnershipTables() throws IOException, URISyntaxException {
        var log = (Logger) LoggerFactory.getLogger(OwnershipTable.class);
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        log.addAppender(lines);
        log.setAdditive(false);
        log.setLevel(Level.TRACE);
        try {
            script().stream().filter(name -> name.startsWith("shapes/")).forEach(this::script);
        } finally {
            log.setLevel(null);
            log.detachAppender(lines);
        }

        Set<String> reached = lines.list.stream()
                .map(ILoggingEvent::getKeyValuePairs)
                .map(pairs -> cell(pairs.get(0).value, pairs.get(1).value))
                .collect(Collectors.toSet());
        Stream<String> cells = Stream.concat(
                Stream.of(OwnerEvent.values())
                        .flatMap(event -> event.cells().keySet().stream().map(state -> cell(event, state))),
                Stream.of(ValueEvent.values())
                        .flatMap(event -> event.cells().keySet().stream().map(state -> cell(event, state))));
        assertThat(cells.filter(cell -> !reached.contains(cell))).isEmpty();
    }

    private static String cell(Object event, Object state) {
        return event.getClass().getSimpleName() + " " + event + " at " + state;
    }

    @Test
    void decisionRecordPrintsTheOwnershipTables() throws IOException {
        String owners = Stream.of(OwnerEvent.values())
                .map(event -> row(
                        event.text(),
                        Stream.of(OwnershipTable.Owner.values())
                                .map(owner -> Objects.toString(event.cells().get(owner), "")
                                        .toLowerCase(Locale.ROOT))))
                .collect(Collectors.joining());
        String values = Stream.of(ValueEvent.values())
                .map(event -> row(
                        event.text(),
                        Stream.of(ValueState.values())
                                .map(state -> event.cells().containsKey(state)
                                        ? event.cells().get(state).text()
                                        : "")))
                .collect(Collectors.joining());

        assertThat(Files.readString(RECORD)).contains(owners, values);
    }

    private static String row(String event, Stream<String> cells) {
        return cells.map(cell -> cell.isEmpty() ? "" : cell + " ")
                .collect(Collectors.joining("| ", "| " + event + " | ", "|\n"));
    }
}
