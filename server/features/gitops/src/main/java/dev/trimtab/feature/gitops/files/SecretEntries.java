package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Entries with secret keys in the content of files. One whose keys are the mask is a placeholder: it stands for the entries that the file's author could not see. */
public final class SecretEntries {

    private SecretEntries() {}

    static boolean isPlaceholder(Path entry) {
        return entry.elements().getLast().keys().values().stream().allMatch(Mask.TEXT::equals);
    }

    /** Gives the list of a hidden entry a placeholder, unless the file has entries there. */
    public static void addPlaceholder(SchemaNode root, Path top, ObjectNode content, Path hidden) {
        if (beside(root, top, content, hidden).isEmpty()) {
            ObjectNode placeholder = Values.object();
            root.descendant(hidden)
                    .orElseThrow()
                    .keyNodes()
                    .forEach(key -> placeholder.put(Values.name(key), Mask.TEXT));
            Values.set(root, top, content, hidden, Values.array(List.of(placeholder)));
        }
    }

    /** Adds the entry of a former file to {@value Layout#REST}; false if that has it with other values. */
    static boolean add(SchemaNode root, ParsedFile former, ParsedFile rest) {
        ObjectNode parent = rest.content();
        for (PathElement container : former.top().parent().elements()) {
            parent = parent.withObjectProperty(container.name());
        }
        JsonNode same = beside(root, Path.ROOT, rest.content(), former.top()).get(former.top());
        if (same == null) {
            parent.withArrayProperty(former.top().elements().getLast().name()).add(former.content());
        }
        rest.sealed().putAll(former.sealed());
        return same == null || Values.same(same, former.content());
    }

    private static Map<Path, JsonNode> beside(SchemaNode root, Path top, ObjectNode content, Path entry) {
        SchemaNode list = root.descendant(entry).orElseThrow();
        return Values.entries(
                list, entry, Merge.member(Values.at(root, top, content, entry.parent()), Values.name(list)));
    }

    /** Whether our side of a place has such an entry that their side did not have before, so that its author cannot know of it. */
    public static boolean areUnknownAt(SchemaNode root, Merge.Place place) {
        return root.descendant(place.path())
                .filter(schema -> !in(schema, place.path(), place.base())
                        .toList()
                        .containsAll(in(schema, place.path(), place.ours()).toList()))
                .isPresent();
    }

    private static Stream<Path> in(SchemaNode schema, Path path, @Nullable JsonNode value) {
        if (value == null || !schema.hasSecretLists()) {
            return Stream.empty();
        }
        if (value.isArray()) {
            return value.valueStream().flatMap(entry -> in(schema, Values.entry(schema, path, entry), entry));
        }
        return schema.isSecretList()
                ? Stream.of(path)
                : schema.children().stream()
                        .flatMap(child -> in(child, path.child(Values.name(child)), value.get(Values.name(child))));
    }
}
