package dev.trimtab.api.rest.model;

import static dev.trimtab.contract.Dtos.each;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.contract.models.FoundNodeDto;
import dev.trimtab.contract.models.FoundNodesDto;
import dev.trimtab.core.read.LeafValues;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.LeafType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Finds the nodes of a model whose paths have all of some words, for pickers and the search. The upper levels come first.
 *
 * @param kind which nodes count
 */
record NodeSearch(List<String> words, Predicate<SchemaNode> kind, int limit) {

    private static final int TEXT_MAX = 1024;
    private static final int WORDS_MAX = 10;
    private static final int LIMIT_MAX = 1000;
    private static final Map<String, Predicate<SchemaNode>> KINDS = Map.of(
            "configuration", node -> node.config() && !node.isKey(),
            "setting", node -> isValue(node) && node.config(),
            "measurement", node -> isValue(node) && !node.config() && isMeasurable(node),
            "value", NodeSearch::isValue,
            "leaf", node -> node.kind() == SchemaNode.Kind.LEAF && !node.isSecret());

    static NodeSearch of(Query query) {
        String text = query.text("q", "");
        List<String> words = List.of(text.strip().toLowerCase(Locale.ROOT).split("\\s+", -1));
        if (text.length() > TEXT_MAX || words.size() > WORDS_MAX) {
            throw Json.malformed("q has at most " + TEXT_MAX + " characters and " + WORDS_MAX + " words");
        }
        Predicate<SchemaNode> kind = KINDS.get(query.text("kind", "configuration"));
        if (kind == null) {
            throw Json.malformed("kind must be one of " + new TreeSet<>(KINDS.keySet()));
        }
        return new NodeSearch(words, kind, (int) query.number("limit", 1, LIMIT_MAX, 100));
    }

    private static boolean isValue(SchemaNode node) {
        return node.kind() == SchemaNode.Kind.LEAF && !node.isKey() && !node.isSecret();
    }

    private static boolean isMeasurable(SchemaNode leaf) {
        return LeafValues.isNumber(leaf) || leaf.type().resolved().base() == LeafType.Base.BOOLEAN;
    }

    FoundNodesDto in(LoadedModel model, Map<String, ObjectNode> hints) {
        List<FoundNodeDto> found = new ArrayList<>();
        for (var waiting = new ArrayDeque<>(model.root().children()); !waiting.isEmpty(); ) {
            SchemaNode node = waiting.remove();
            waiting.addAll(node.children());
            if (kind.test(node) && hasWords(node)) {
                if (found.size() == limit) {
                    return new FoundNodesDto(true, found);
                }
                found.add(describe(node, hints));
            }
        }
        return new FoundNodesDto(false, found);
    }

    private boolean hasWords(SchemaNode node) {
        return words.stream().allMatch(node.path().toString().toLowerCase(Locale.ROOT)::contains);
    }

    private static FoundNodeDto describe(SchemaNode node, Map<String, ObjectNode> hints) {
        String path = node.path().toString();
        ObjectNode hint = hints.get(path);
        List<String> keys = new ArrayList<>();
        for (SchemaNode above = node.parent(); above != null; above = above.parent()) {
            keys.addAll(0, each(above.keyNodes(), key -> key.path().toString()));
        }
        String description = node.description().strip().replaceAll("\\s+", " ");
        return new FoundNodeDto(path, description, !node.children().isEmpty(), keys)
                .withTitle(hint == null ? null : hint.path("title").textValue());
    }
}
