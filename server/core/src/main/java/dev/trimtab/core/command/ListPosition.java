package dev.trimtab.core.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Streams;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;

/**
 * The position that an entry is to have in a list that the user orders. Source: RFC 8040, sections 4.8.5 and 4.8.6.
 *
 * @param point the other entry, by its path or by the value of its only key; empty for the first and the last position
 */
public record ListPosition(Insert insert, String point) {
    public enum Insert {
        FIRST,
        LAST,
        BEFORE,
        AFTER;

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public ListPosition {
        if (point.isEmpty() == (insert == Insert.BEFORE || insert == Insert.AFTER)) {
            throw new IllegalArgumentException("'insert' is " + insert.word() + ", which "
                    + (point.isEmpty()
                            ? "needs a 'point': the key or the path of the other entry"
                            : "takes no 'point'"));
        }
    }

    /** Reads the members {@code insert} and {@code point} of an object, or throws an {@link IllegalArgumentException}. */
    public static ListPosition of(JsonNode json) {
        String word = json.path("insert").asText();
        Insert insert = Stream.of(Insert.values())
                .filter(one -> one.word().equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "'insert' is " + (word.isEmpty() ? "missing; it is" : "'" + word + "', not")
                                + " first, last, before or after"));
        if (json.path("point").isContainerNode()) {
            throw new IllegalArgumentException("'point' is no text");
        }
        return new ListPosition(insert, json.path("point").asText(""));
    }

    /** Reads what {@link #json} has written. */
    public static ListPosition parse(String json) {
        try {
            return of(new ObjectMapper().readTree(json));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json + " is no JSON", e);
        }
    }

    public String json() {
        ObjectNode json = JsonNodeFactory.instance.objectNode().put("insert", insert.word());
        return (point.isEmpty() ? json : json.put("point", point)).toString();
    }

    /** The path of the other entry, or null if there is none. A {@code *} in its path stands for the key that {@code entry} has there. */
    public @Nullable Path pointBeside(LoadedModel model, Instance entry) {
        Path path = entry.path();
        if (!entry.isEntry() || !entry.schema().orderedByUser()) {
            throw malformed(
                    path,
                    path
                            + (entry.isEntry()
                                    ? " has no position, since its list is ordered by the system"
                                    : " is no entry of a list; only an entry with its keys can be inserted or moved"));
        }
        if (point.isEmpty()) {
            return null;
        }
        PathElement own = path.elements().getLast();
        if (!point.startsWith("/") && own.keys().size() == 1) {
            String key = own.keys().keySet().iterator().next();
            return path.parent().child(new PathElement(own.name(), Map.of(key, point)));
        }
        try {
            Path given = PathResolver.canonicalNames(model, Path.parse(point));
            if (given.elements().size() == path.elements().size()
                    && given.elements().getLast().name().equals(own.name())
                    && isPatternOf(given.parent(), path.parent())) {
                return path.parent().child(given.elements().getLast());
            }
        } catch (IllegalArgumentException _) {
            // The refusal below says what a point is.
        }
        throw malformed(path, "the point '" + point + "' is not the path of an entry in the list of " + path);
    }

    private static boolean isPatternOf(Path pattern, Path path) {
        return Streams.zip(
                        pattern.elements().stream(),
                        path.elements().stream(),
                        (one, other) -> one.name().equals(other.name())
                                && one.keys().entrySet().stream()
                                        .allMatch(key -> key.getValue().equals(PathElement.ANY)
                                                || key.getValue()
                                                        .equals(other.keys().get(key.getKey()))))
                .allMatch(Boolean::booleanValue);
    }

    /** Moves an entry. The other entries keep their order, and all keep their annotations. */
    public void move(TreeDraft draft, Instance entry, @Nullable Instance other) {
        MapEntryNode moved = require(draft, entry);
        if (other != null && other.id().equals(entry.id())) {
            throw malformed(entry.path(), entry.path() + " cannot be its own point");
        }
        YangInstanceIdentifier list = entry.id().coerceParent();
        List<MapEntryNode> before = List.copyOf(((MapNode) draft.read(list).orElseThrow()).body());
        List<MapEntryNode> entries = new ArrayList<>(before);
        entries.removeIf(one -> one.name().equals(moved.name()));
        int index = other == null ? 0 : entries.indexOf(require(draft, other));
        entries.add(
                switch (insert) {
                    case FIRST, BEFORE -> index;
                    case AFTER -> index + 1;
                    case LAST -> entries.size();
                },
                moved);
        if (!entries.equals(before)) {
            draft.write(
                    list,
                    ImmutableNodes.newUserMapBuilder()
                            .withNodeIdentifier(entry.schema().id())
                            .withValue(entries)
                            .build());
        }
    }

    private static MapEntryNode require(TreeDraft draft, Instance entry) {
        return (MapEntryNode) draft.read(entry.id())
                .orElseThrow(() -> new Failure.NotFound(entry.path() + " does not exist").asException());
    }

    private static FailureException malformed(Path path, String message) {
        return new Failure.Malformed(path, message).asException();
    }
}
