package dev.trimtab.cli.common;

import dev.trimtab.cli.text.ChangeText;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.common.ApiEditDto;
import dev.trimtab.contract.common.ApiEditGroupDto;
import dev.trimtab.contract.common.ApiEffectDto;
import dev.trimtab.contract.common.ApiIneffectiveDto;
import dev.trimtab.contract.common.ApiPreviewDto;
import dev.trimtab.contract.common.ApiTargetChangeDto;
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

    public List<String> wouldChange(ApiChangeDto change) {
        List<String> lines = plan(change);
        return ChangeText.withAllocated(lines.isEmpty() ? List.of("nothing to change") : lines, change);
    }

    public List<String> difference(List<ApiTargetChangeDto> targets) {
        return ChangeText.difference(targets).stream().map(this::coloured).toList();
    }

    public List<String> groups(List<ApiEditGroupDto> groups) {
        return ChangeText.groups(groups).stream().map(this::coloured).toList();
    }

    /** The difference of a dry run, then what its adapters would do, and last, above the question, what it would destroy. */
    List<String> plan(ApiChangeDto change) {
        return Stream.of(
                        change.groups() == null
                                ? ChangeText.difference(change.targets())
                                : ChangeText.groups(change.groupsOrEmpty()),
                        ChangeText.transfers(change.transfersOrEmpty()),
                        ChangeText.previews(change.previewsOrEmpty()),
                        ChangeText.objections(change.objectionsOrEmpty()),
                        ChangeText.notInEffect(change.notInEffectOrEmpty()),
                        ChangeText.watched(change.watchedOrEmpty(), change.unwatchedOrEmpty()).stream()
                                .map(line -> new ChangeText.Line(ChangeText.Kind.OTHER, line))
                                .toList(),
                        ChangeText.effects(change.effectsOrEmpty()))
                .flatMap(List::stream)
                .map(this::coloured)
                .toList();
    }

    /** The values of others that a change overwrites, and what it destroys; no line if there is neither. */
    List<String> harm(ApiChangeDto change) {
        List<ApiPreviewDto> overwriting = change.previewsOrEmpty().stream()
                .filter(preview -> !preview.conflictsOrEmpty().isEmpty())
                .toList();
        return Stream.of(ChangeText.previews(overwriting), ChangeText.effects(change.effectsOrEmpty()))
                .flatMap(List::stream)
                .map(this::coloured)
                .toList();
    }

    public List<String> previews(List<ApiPreviewDto> previews) {
        return ChangeText.previews(previews).stream().map(this::coloured).toList();
    }

    public List<String> effects(List<ApiEffectDto> effects) {
        return ChangeText.effects(effects).stream().map(this::coloured).toList();
    }

    public List<String> notInEffect(List<ApiIneffectiveDto> values) {
        return ChangeText.notInEffect(values).stream().map(this::coloured).toList();
    }

    public List<String> edits(List<ApiEditDto> edits) {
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
