package dev.trimtab.southbound.check;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.common.base.Splitter;
import com.google.common.base.Suppliers;
import com.google.common.collect.Range;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeRangeSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A configuration of the model {@code shapes}, as a flat map that needs none of the server's code. Immutable.
 *
 * <p>A leaf has its text. An entry, a container with presence and a member of a leaf-list, such as {@code /box/search[.=a]}, have an
 * empty text. Keys are only in the paths.
 */
public final class Values {
    public static final Values NONE = new Values(new LinkedHashMap<>());
    static final Map<String, String> DEFAULTS = Map.of("ttl", "64", "mtu", "1500");
    static final String RULES = "/box/rule";

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, String> MANDATORY = Map.of("/box/rule[", "/action", "/box/link[", "/kind");
    private static final Pattern DIGITS = Pattern.compile("\\[(\"\\d\",?)+]");
    private static final String CLOCK = "/box/clock/";

    private final SequencedMap<String, String> nodes;
    private final String text;
    private final Supplier<Values> hashed = Suppliers.memoize(this::withHashes);
    private final Supplier<Values> effective = Suppliers.memoize(() -> hashed().without(this::isDefault));

    private Values(SequencedMap<String, String> nodes) {
        this.nodes = nodes;
        this.text = new TreeMap<>(nodes) + " " + rules();
    }

    /** Parses nodes such as {@code port[a]/text=x search[.=b]}, below {@code /box}. */
    public static Values of(String nodes) {
        return NONE.edited(nodes);
    }

    /** Makes edits: {@code PATH=TEXT}, {@code PATH} to create, {@code -PATH} to delete, and {@code ^PATH} to move a rule to the top. */
    Values edited(String edits) {
        var next = new LinkedHashMap<>(nodes);
        for (String edit : Splitter.on(' ').omitEmptyStrings().split(edits)) {
            String full = "/box/" + edit.replaceFirst("^[-^]", "").replaceAll("\\[(\\w+)]", "[name=$1]");
            int equals = full.indexOf('=', full.lastIndexOf(']') + 1);
            if (edit.startsWith("-")) {
                next.keySet().removeIf(node -> isWithin(node, full));
            } else if (edit.startsWith("^")) {
                Optional.ofNullable(next.get(full)).ifPresent(entry -> next.putFirst(full, entry));
            } else {
                put(next, equals < 0 ? full : full.substring(0, equals), equals < 0 ? "" : full.substring(equals + 1));
            }
        }
        return new Values(next);
    }

    private static void put(SequencedMap<String, String> nodes, String node, String value) {
        entryAround(node).ifPresent(entry -> nodes.putIfAbsent(entry, ""));
        if (node.startsWith(CLOCK)) { // each case has one leaf
            nodes.keySet().removeIf(other -> other.startsWith(CLOCK));
        }
        nodes.put(node, value);
    }

    /** These values after the change from one configuration to another. */
    Values changed(Values from, Values to) {
        var next = new LinkedHashMap<>(nodes);
        from.differences(to).forEach(node -> next.compute(node, (_, _) -> to.get(node)));
        return new Values(next);
    }

    Values without(Predicate<String> isLeftOut) {
        var next = new LinkedHashMap<>(nodes);
        return next.keySet().removeIf(isLeftOut) ? new Values(next) : this;
    }

    /** Merges RFC 7951 JSON at a path. A leaf-list gets just the new members. */
    public Values merged(String path, String json) {
        try {
            var next = new LinkedHashMap<>(nodes);
            merge(next, path.equals("/") ? "" : path, JSON.readTree(json));
            return new Values(next);
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException(json, e);
        }
    }

    private static void merge(SequencedMap<String, String> nodes, String path, JsonNode json) {
        if (json.isArray()) {
            nodes.keySet().removeIf(node -> node.startsWith(path + "[.="));
            json.valueStream()
                    .flatMap(Values::members)
                    .forEach(item -> merge(
                            nodes,
                            path
                                    + (item.isObject()
                                            ? "[name=" + item.path("name").asText()
                                            : "[.=" + item.asText()) + "]",
                            item));
        } else if (json.isObject()) {
            if (isEntry(path)) {
                nodes.putIfAbsent(path, "");
            }
            json.properties()
                    .forEach(child ->
                            merge(nodes, path + "/" + child.getKey().replace("shapes:", ""), child.getValue()));
        } else if (!path.endsWith("/name")) {
            put(nodes, path, path.endsWith("]") ? "" : json.asText());
        }
    }

    private static Stream<JsonNode> members(JsonNode item) {
        String text = item.asText();
        return text.contains("..")
                ? IntStream.rangeClosed(text.charAt(0), text.charAt(3))
                        .mapToObj(id -> TextNode.valueOf(Character.toString(id)))
                : Stream.of(item);
    }

    /** JSON in which the neighbouring values of each leaf-list are joined into ranges. */
    static String withRanges(String json) {
        return DIGITS.matcher(json).replaceAll(list -> {
            TreeRangeSet<Integer> ids = TreeRangeSet.create();
            list.group()
                    .chars()
                    .filter(Character::isDigit)
                    .forEach(id -> ids.add(Range.closedOpen(id - '0', id - '0' + 1)));
            return ids.asRanges().stream()
                    .map(one -> one.lowerEndpoint() + 1 == one.upperEndpoint()
                            ? one.lowerEndpoint().toString()
                            : one.lowerEndpoint() + ".." + (one.upperEndpoint() - 1))
                    .collect(Collectors.joining("\",\"", "[\"", "\"]"));
        });
    }

    /** As a device keeps them: a password becomes its hash, and a hash stays. */
    Values hashed() {
        return hashed.get();
    }

    private Values withHashes() {
        var next = new LinkedHashMap<>(nodes);
        next.replaceAll(
                (node, value) -> node.endsWith("/password") && !value.startsWith("$6$") ? "$6$" + value : value);
        return next.equals(nodes) ? this : new Values(next);
    }

    /** The same, where a default is as good as no value. */
    public Values effective() {
        return effective.get();
    }

    private boolean isDefault(String node) {
        return Objects.equals(get(node), DEFAULTS.get(node.substring(node.lastIndexOf('/') + 1)));
    }

    /** The same, with the defaults that are in use. */
    Values withDefaults() {
        var next = new LinkedHashMap<>(nodes);
        next.putIfAbsent("/box/ttl", DEFAULTS.get("ttl"));
        nodes.keySet().stream()
                .filter(node -> node.startsWith("/box/port[") && isEntry(node))
                .forEach(port -> next.putIfAbsent(port + "/mtu", DEFAULTS.get("mtu")));
        return new Values(next);
    }

    /** As RFC 7951 JSON. */
    public String json() {
        return json("/").orElseThrow();
    }

    /** The JSON of the node at a path; empty if there is none. */
    Optional<String> json(String path) {
        Map<String, ObjectNode> objects = objects();
        int slash = path.lastIndexOf('/');
        return Optional.<JsonNode>ofNullable(objects.get(path.equals("/") ? "" : path))
                .or(() -> Optional.ofNullable(objects.get(path.substring(0, slash)))
                        .map(parent -> parent.get(path.substring(slash + 1))))
                .map(JsonNode::toString);
    }

    /** The containers and entries by their paths. That of the root is empty. */
    private Map<String, ObjectNode> objects() {
        ObjectNode root = JSON.createObjectNode();
        Map<String, ObjectNode> objects = new HashMap<>(Map.of("", root));
        nodes.forEach((node, value) -> {
            if (isEntry(node)) {
                object(objects, node);
                return;
            }
            int slash = node.lastIndexOf('/');
            ObjectNode parent = object(objects, node.substring(0, slash));
            if (node.endsWith("]")) {
                parent.withArrayProperty(node.substring(slash + 1, node.lastIndexOf('[')))
                        .add(key(node));
            } else {
                parent.put(node.substring(slash + 1), value);
            }
        });
        return objects;
    }

    private static ObjectNode object(Map<String, ObjectNode> objects, String path) {
        ObjectNode found = objects.get(path);
        if (found == null) {
            int slash = path.lastIndexOf('/');
            ObjectNode parent = object(objects, path.substring(0, slash));
            found = path.endsWith("]")
                    ? parent.withArrayProperty(path.substring(slash + 1, path.lastIndexOf('[')))
                            .addObject()
                            .put("name", key(path))
                    : parent.putObject((slash == 0 ? "shapes:" : "") + path.substring(slash + 1));
            objects.put(path, found);
        }
        return found;
    }

    private static String key(String member) {
        return member.substring(member.lastIndexOf('=') + 1, member.length() - 1);
    }

    /** Whether a node is a list entry or a container with presence. */
    static boolean isEntry(String node) {
        return node.equals("/box/ntp") || (node.endsWith("]") && !node.contains("[.="));
    }

    static boolean isRule(String node) {
        return node.startsWith(RULES) && node.endsWith("]");
    }

    static boolean isMandatory(String node) {
        return MANDATORY.entrySet().stream()
                .anyMatch(list -> node.startsWith(list.getKey()) && node.endsWith(list.getValue()));
    }

    /** Whether two nodes are in different cases of the choice. */
    static boolean areRivals(String node, String other) {
        return node.startsWith(CLOCK) && other.startsWith(CLOCK) && !isWithin(node, other);
    }

    static Optional<String> entryAround(String node) {
        return Optional.of(node.substring(0, node.lastIndexOf('/'))).filter(Values::isEntry);
    }

    static boolean isWithin(String node, String top) {
        return top.equals("/")
                || (node.startsWith(top)
                        && (node.length() == top.length() || "/[".indexOf(node.charAt(top.length())) >= 0));
    }

    boolean isValid() {
        return nodes.keySet().stream()
                .filter(Values::isEntry)
                .allMatch(entry -> MANDATORY.entrySet().stream()
                        .allMatch(list ->
                                !entry.startsWith(list.getKey()) || nodes.containsKey(entry + list.getValue())));
    }

    @Nullable String get(String node) {
        return nodes.get(node);
    }

    boolean has(String node) {
        return nodes.containsKey(node);
    }

    /** Whether both have the same text at a node, or both lack it. */
    boolean agrees(Values other, String node) {
        return Objects.equals(get(node), other.get(node));
    }

    /** Whether it has both rules, and the first one earlier. */
    boolean precedes(String rule, String other) {
        return has(rule) && rules().indexOf(rule) < rules().indexOf(other);
    }

    Set<String> nodes() {
        return Collections.unmodifiableSet(nodes.keySet());
    }

    /** The entries of the ordered list, in their order. */
    List<String> rules() {
        return nodes.keySet().stream().filter(Values::isRule).toList();
    }

    /** The nodes that only one has, or whose texts differ. */
    Set<String> differences(Values other) {
        return Sets.union(nodes.keySet(), other.nodes.keySet()).stream()
                .filter(node -> !Objects.equals(get(node), other.get(node)))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether the rules that both have are in the same order. */
    boolean hasOrderOf(Values other) {
        return rules().stream()
                .filter(other::has)
                .toList()
                .equals(other.rules().stream().filter(this::has).toList());
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Values values && text.equals(values.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
