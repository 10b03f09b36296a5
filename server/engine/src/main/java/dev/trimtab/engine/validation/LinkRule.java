package dev.trimtab.engine.validation;

import dev.trimtab.engine.schema.ConstraintStatement;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.Operand;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A {@code refers-to} statement: a leaf names a list entry of another target.
 *
 * <p>The engine knows one tree, so it does not check that the entry exists. It reports each {@link Link} that a change touches, and
 * indexes the leaves by the other target and by each list entry on the way to the one that they name.
 */
final class LinkRule {
    private static final String NAME = "[A-Za-z_][\\w.-]*+";
    private static final Pattern STEP = Pattern.compile("\\G\\s*/(" + NAME + ")((?:\\s*\\[[^\\[\\]]*])*+)");
    private static final Pattern PREDICATE = Pattern.compile("\\[\\s*(" + NAME + ")\\s*=([^\\[\\]]*)]");

    private final String model;
    private final String message;
    private final Operand target;
    private final List<Step> steps;
    private final String key;
    private final KeyIndex index;

    private record Step(String name, Map<String, Operand> keys) {}

    private record Key(String target, Path holder) {}

    LinkRule(ConstraintStatement statement, Operands operands, RuleIndex.Builder rules) {
        List<Operand> read = new ArrayList<>(operands.all(statement, "target"));
        this.model = statement.argumentOf("model").orElse("");
        if (model.isEmpty() || read.size() != 1) {
            throw operands.fault(statement, "it needs one 'model' and one 'target'");
        }
        if (operands.leaf().node().isSecretInYang()) {
            throw operands.fault(statement, "a secret cannot refer to another target");
        }
        this.message = statement.argumentOf("message").orElse("The leaf names an entry of another target");
        this.target = read.getFirst();
        List<Step> all = parse(statement, operands);
        this.key = all.getLast().name();
        this.steps = List.copyOf(all.subList(0, all.size() - 1));
        steps.forEach(step -> read.addAll(step.keys().values()));
        List<Reading> readings = operands.readings(read, rules);
        this.index = KeyIndex.of(operands.leaf(), readings, this::keys);
        rules.add(index);
        rules.add(Rule.of(operands.leaf(), readings, (leaf, _, report) -> check(leaf, report)));
    }

    private static List<Step> parse(ConstraintStatement statement, Operands operands) {
        String path = statement.argument().strip();
        List<Step> steps = new ArrayList<>();
        int end = 0;
        for (Matcher step = STEP.matcher(path); step.find(); end = step.end()) {
            Map<String, Operand> keys = new LinkedHashMap<>();
            PREDICATE
                    .matcher(step.group(2))
                    .results()
                    .forEach(found -> keys.put(found.group(1), operands.of(statement, found.group(2))));
            if (keys.size() != step.group(2).chars().filter(c -> c == '[').count()) {
                throw operands.fault(statement, "each predicate gives one key: [name = current()/../site]");
            }
            steps.add(new Step(step.group(1), keys));
        }
        if (end < path.length() || steps.size() < 2 || !steps.getLast().keys().isEmpty()) {
            throw operands.fault(statement, "it is no absolute path to the key of a list, without prefixes");
        }
        return steps;
    }

    XSchema leaf() {
        return index.context();
    }

    String model() {
        return model;
    }

    /** Whether an entry that it refers to can be at or below a place in the other target. */
    boolean canBeBelow(Path place) {
        List<PathElement> elements = place.elements();
        return elements.size() <= steps.size()
                && IntStream.range(0, elements.size())
                        .allMatch(
                                i -> elements.get(i).name().equals(steps.get(i).name()));
    }

    /** Whether the name of the other target is the value of this node. */
    boolean takesTargetFrom(SchemaNode node) {
        return target.dependencies().places().stream()
                .anyMatch(place -> place.schema().node() == node);
    }

    /** What {@code leaf} refers to if it has {@code value}; null if the target or another key is not given. */
    @Nullable Link link(XNode leaf, String value) {
        List<String> targets = target.texts(leaf);
        if (targets.isEmpty()) {
            return null;
        }
        Path entry = Path.ROOT;
        for (Step step : steps) {
            Map<String, String> keys = new HashMap<>();
            step.keys()
                    .forEach((name, operand) ->
                            operand.texts(leaf).stream().findFirst().ifPresent(text -> keys.put(name, text)));
            if (keys.size() < step.keys().size()) {
                return null;
            }
            if (entry.elements().size() == steps.size() - 1) {
                keys.put(key, value);
            }
            entry = entry.child(new PathElement(step.name(), keys));
        }
        return new Link(Paths.of(leaf), value, model, targets.getFirst(), entry, message);
    }

    /** The key leaves in the other target that {@code leaf} may name, as a pattern. */
    Optional<Link> choices(XNode leaf) {
        return Optional.ofNullable(link(leaf, PathElement.ANY))
                .map(any -> new Link(
                        any.leaf(),
                        any.value(),
                        model,
                        any.target(),
                        any.entry().child(key),
                        message));
    }

    private Set<Key> keys(XNode leaf) {
        Link link = link(leaf, leaf.text());
        Set<Key> keys = new HashSet<>();
        if (link != null) {
            for (Path at = link.entry(); !at.isRoot(); at = at.parent()) {
                keys.add(new Key(link.target(), holder(at)));
            }
            keys.add(new Key(link.target(), Path.ROOT));
        }
        return keys;
    }

    /** The innermost list entry at or above a place; the root if there is none. */
    private static Path holder(Path place) {
        Path at = place;
        while (!at.isRoot() && at.elements().getLast().keys().isEmpty()) {
            at = at.parent();
        }
        return at;
    }

    /** The references in a tree to entries at or below a place of another target. */
    Stream<Link> to(String other, Path place, XNode root, ConstraintIndexes indexes) {
        if (!canBeBelow(place)) {
            return Stream.empty();
        }
        return indexes.find(index, new Key(other, holder(place))).stream()
                .map(address -> Address.find(root, leaf(), address))
                .filter(Objects::nonNull)
                .map(leaf -> {
                    root.tree().beginEvaluation();
                    return link(leaf, leaf.text());
                })
                .filter(Objects::nonNull);
    }

    private void check(XNode leaf, Report report) {
        Link link = link(leaf, leaf.text());
        if (link == null) {
            report.add(
                    leaf,
                    "refers-to",
                    message + ": the target, or a key on the way to the entry, is not set",
                    ReferenceRules.APP_TAG);
        } else {
            report.add(link);
        }
    }
}
