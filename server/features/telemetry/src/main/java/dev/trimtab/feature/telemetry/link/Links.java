package dev.trimtab.feature.telemetry.link;

import com.google.common.base.CharMatcher;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The links of objects, built only from what their reader may read. Thread-safe. */
public final class Links {

    private static final int URL_CHARS_MAX = 16_384;
    private static final Pattern SERVER =
            Pattern.compile("https?://([a-zA-Z0-9.-]+|\\[[0-9a-fA-F:.]+])(:[0-9]{1,5})?(/[\\w.~/-]*)?");

    private final Targets targets;
    private final SystemSection<Link.Section> section;

    /** One link of one object. Either {@code url} or {@code error} is empty. */
    public record Found(String title, TargetId target, Path object, String url, String error) {}

    public record Range(Instant from, Instant to) {}

    public Links(Targets targets) {
        this.targets = targets;
        this.section = SystemSection.of(targets, "telemetry", Link.Section.class);
    }

    public AdmissionCheck check(Models models) {
        return new LinkCheck(section, models);
    }

    /**
     * The links of the objects at and above some places, the deepest objects first. These objects need not exist any more.
     *
     * @param withInner whether the objects below the places count too
     */
    public Stream<Found> at(VisibleTarget target, List<Path> places, boolean withInner, Range range) {
        return section.in(targets).links().stream()
                .filter(link -> link.node(target.model()).isPresent())
                .sorted(Comparator.comparing(Link::path, RulePattern.BY_WEIGHT).thenComparing(Link::name))
                .flatMap(link -> places.stream()
                        .filter(link.path()::overlaps)
                        .map(place -> link.path().beside(place).path())
                        .distinct()
                        .flatMap(pattern -> objects(link, target, pattern, withInner))
                        .distinct()
                        .filter(target.visibility()::visible)
                        .flatMap(object -> found(link, target, object, range).stream()));
    }

    private static Stream<Path> objects(Link link, VisibleTarget target, Path pattern, boolean withInner) {
        SchemaNode node = link.node(target.model()).orElseThrow();
        List<PathElement> elements = new ArrayList<>(pattern.elements());
        Link.lists(node).forEach(list -> {
            int depth = list.path().elements().size() - 1;
            Map<String, String> keys = new HashMap<>(elements.get(depth).keys());
            list.keys().forEach(key -> keys.putIfAbsent(key, PathElement.ANY));
            elements.set(depth, new PathElement(elements.get(depth).name(), keys));
        });
        if (elements.equals(pattern.elements())) {
            return Stream.of(pattern);
        }
        return withInner
                ? target.find(new Path(elements), Content.CONFIG, false).stream()
                        .map(match -> match.instance().path())
                : Stream.empty();
    }

    /** Returns empty if the object has no log server, or if a value is absent or hidden. */
    private static Optional<Found> found(Link link, VisibleTarget target, Path object, Range range) {
        TargetId id = target.view().snapshot().target();
        if (!link.leaves()
                .allMatch(leaf -> link.canUse(leaf, target.model())
                        && target.visibility().visible(leaf.beside(object).path()))) {
            return Optional.empty();
        }
        Map<String, String> values = new HashMap<>(Map.of("target", id.value()));
        link.leaves()
                .forEach(leaf ->
                        value(leaf.beside(object), target).ifPresent(text -> values.put(leaf.toString(), text)));
        String server = Optional.ofNullable(link.serverFrom())
                .map(leaf -> values.get(leaf.toString()))
                .orElseGet(() -> link.server(id, object));
        if (server.isEmpty() || !link.template().leaves().allMatch(leaf -> values.containsKey(leaf.toString()))) {
            return Optional.empty();
        }
        String url =
                CharMatcher.is('/').trimTrailingFrom(server) + link.template().fill(values, range.from(), range.to());
        String error = "";
        if (url.length() > URL_CHARS_MAX) {
            error = "its URL would have more than " + URL_CHARS_MAX + " characters";
        } else if (!SERVER.matcher(server).matches()) {
            error = link.serverFrom() + " is not an http or https URL without a login, query or fragment";
        }
        return Optional.of(new Found(link.title(), id, object, error.isEmpty() ? url : "", error));
    }

    /** A key comes from the path, so that a deleted entry keeps its link. */
    private static Optional<String> value(RulePattern leaf, VisibleTarget target) {
        return Optional.of(leaf.path().parent().elements())
                .filter(above -> !above.isEmpty())
                .map(above -> above.getLast()
                        .keys()
                        .get(leaf.path().elements().getLast().name()))
                .or(() -> LeafValues.of(leaf, target).stream().findFirst().map(LeafValues.Found::text));
    }
}
