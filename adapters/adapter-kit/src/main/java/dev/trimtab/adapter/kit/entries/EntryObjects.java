package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.entries.EntryValues.Deviation;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The form in which the kit keeps an entry. The object's name has the key values of the entry and of those above it. Its body is the entry,
 * with members of the engine that begin with {@code @}. The order of a target's entries in one list is an object too.
 */
final class EntryObjects {
    private static final String KIND = "@kind";
    private static final String NORMALIZED = "@normalized";
    private static final String ORDER = "order";
    private static final Pattern SEPARATOR = Pattern.compile("\\\\(.)|/", Pattern.DOTALL);

    private EntryObjects() {}

    /** @param values the {@linkplain EntryValues#identity identities} of the entry and of those above it */
    static ObjectKey key(ObjectKind kind, URI system, List<String> values) {
        return new ObjectKey(
                kind,
                system,
                values.size() == 1
                        ? values.getFirst()
                        : values.stream()
                                .map(value -> value.replace("\\", "\\\\").replace("/", "\\/"))
                                .collect(Collectors.joining("/")));
    }

    /** Each target orders its own entries, so its name comes last. */
    static ObjectKey orderKey(Shape shape, URI system, List<String> parents, TargetId target) {
        return key(shape.list().orderKind(), system, joined(parents, List.of(target.value())));
    }

    static List<String> joined(List<String> parents, List<String> own) {
        return Stream.concat(parents.stream(), own.stream()).toList();
    }

    static boolean isOrder(Shape shape, ObjectKey key) {
        return key.kind().equals(shape.list().orderKind());
    }

    /** The values that {@link #key} was given. */
    static List<String> values(Shape shape, ObjectKey key) {
        if (shape.parentKeys() == 0
                && (isOrder(shape, key) || shape.schema().keys().size() == 1)) {
            return List.of(key.name());
        }
        List<String> values = new ArrayList<>();
        var value = new StringBuilder();
        Matcher special = SEPARATOR.matcher(key.name());
        while (special.find()) {
            special.appendReplacement(value, "$1");
            if (special.group(1) == null) {
                values.add(value.toString());
                value.setLength(0);
            }
        }
        values.add(special.appendTail(value).toString());
        return List.copyOf(values);
    }

    static List<String> parents(Shape shape, ObjectKey key) {
        return values(shape, key).subList(0, shape.parentKeys());
    }

    /** Makes a body of an entry, which it changes. */
    static ObjectNode body(ObjectKind kind, ObjectNode entry, JsonNode normalized) {
        if (!normalized.equals(entry)) {
            entry.set(NORMALIZED, normalized);
        }
        return entry.put(KIND, kind.name());
    }

    static ObjectNode orderBody(Shape shape, Collection<String> names) {
        ObjectNode body =
                JSON.createObjectNode().put(KIND, shape.list().orderKind().name());
        names.forEach(body.putArray(ORDER)::add);
        return body;
    }

    /** The names of the objects in the body of an order. */
    static List<String> order(JsonNode body) {
        return body.path(ORDER).valueStream().map(JsonNode::asText).toList();
    }

    static String kind(JsonNode body) {
        return body.path(KIND).asText();
    }

    /** A copy of the entry in a body, as it is configured. */
    static ObjectNode entry(JsonNode body) {
        return ((ObjectNode) body).deepCopy().remove(List.of(KIND, NORMALIZED));
    }

    /** What the system should show for a body. */
    static JsonNode expected(JsonNode body) {
        return body.has(NORMALIZED) ? body.path(NORMALIZED) : body;
    }

    /** Returns a body that keeps what others have made of the members that a change does not touch. A write always has the whole entry. */
    static JsonNode keepingDrift(Shape shape, JsonNode accepted, ObjectNode body, JsonNode shown) {
        ObjectNode kept = body.deepCopy();
        entry(body).forEachEntry((name, value) -> {
            SchemaNode node = shape.schema().child(name);
            JsonNode found = shown.path(name);
            if (node != null
                    && !node.hasSecrets()
                    && value.equals(accepted.path(name))
                    && !(found.isMissingNode() && node.mandatory())
                    && !EntryValues.deviations(
                                    shape.schema(),
                                    JSON.createObjectNode()
                                            .set(name, expected(body).path(name)),
                                    shown,
                                    false)
                            .isEmpty()) {
                for (ObjectNode form : List.of(kept, (ObjectNode) expected(kept))) {
                    var _ = found.isMissingNode() ? form.remove(name) : form.replace(name, found);
                }
            }
        });
        return kept;
    }

    /** Adds what the system shows in the members that are not configured, and were not. A function might otherwise reset them. */
    static JsonNode withUnmanaged(Shape shape, JsonNode accepted, JsonNode body, JsonNode shown) {
        ObjectNode all = body.deepCopy();
        entry(shown).forEachEntry((name, value) -> {
            SchemaNode node = shape.schema().child(name);
            // A secret may be shown as a hash, and the change may have chosen another case.
            if (node != null && !node.hasSecrets() && node.choices().isEmpty() && !accepted.has(name)) {
                all.putIfAbsent(name, value);
            }
        });
        return all;
    }

    /** Returns where a system does not show a body. An order counts only for the entries that the system has. */
    static List<Deviation> deviations(Shape shape, JsonNode body, JsonNode shown) {
        if (!kind(body).equals(shape.list().orderKind().name())) {
            return EntryValues.deviations(shape.schema(), expected(body), shown, false);
        }
        Set<String> wanted = new LinkedHashSet<>(order(body));
        Set<String> found = new LinkedHashSet<>(order(shown));
        return Iterables.elementsEqual(Sets.intersection(wanted, found), Sets.intersection(found, wanted))
                ? List.of()
                : List.of(new Deviation(Path.ROOT, shape.schema(), shown, true));
    }
}
