package dev.trimtab.cli.common;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.text.ChangeText;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Ansi.Style;

/** Lines that say what changed; what goes in red and what comes in green, where colours may be. */
public final class ChangePrinter {
    private final Ansi ansi;

    public ChangePrinter(Ansi ansi) {
        this.ansi = ansi;
    }

    public List<String> wouldChange(JsonNode change) {
        List<String> lines = plan(change);
        return ChangeText.withAllocated(lines.isEmpty() ? List.of("nothing to change") : lines, change);
    }

    public List<String> difference(JsonNode targets) {
        return ChangeText.difference(targets).stream().map(this::coloured).toList();
    }

    /** The difference of a dry run, then what its adapters would do, and last, above the question, what it would destroy. */
    List<String> plan(JsonNode change) {
        return Stream.of(
                        ChangeText.difference(change.path("targets")),
                        ChangeText.previews(change.path("previews")),
                        ChangeText.objections(change),
                        ChangeText.effects(change))
                .flatMap(List::stream)
                .map(this::coloured)
                .toList();
    }

    public List<String> effects(JsonNode change) {
        return ChangeText.effects(change).stream().map(this::coloured).toList();
    }

    public List<String> edits(JsonNode edits) {
        return ChangeText.edits(edits).stream().map(this::coloured).toList();
    }

    private String coloured(ChangeText.Line line) {
        return switch (line.kind()) {
            case REMOVED -> coloured(Style.fg_red, line.text());
            case ADDED -> coloured(Style.fg_green, line.text());
            case OTHER -> line.text();
        };
    }

    private String coloured(Style colour, String text) {
        return ansi.enabled() ? colour.on() + text + Style.reset.on() : text;
    }
}
