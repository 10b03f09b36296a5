package dev.trimtab.engine.schema;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.secret.SecretLeafNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.LeafrefTypeDefinition;

/** Decides which leaves a model's settings make secret: those that they name, and all that repeat the value of one. For one use. */
final class SecretFinder {

    private static final Pattern PREDICATE_OR_PREFIX = Pattern.compile("\\[[^]]*]|[\\w.-]+:|\\s");
    private static final Pattern DEREF = Pattern.compile("deref\\((.*)\\)(.*)");

    private final SecretLeafNames recogniser = new SecretLeafNames();
    private final Set<SchemaNode> found = new HashSet<>();

    /** By the name of the leaf that they lead to. */
    private final ListMultimap<String, SchemaNode> leafrefs = ArrayListMultimap.create();

    private final Map<SchemaNode, Set<SchemaNode>> targets = new HashMap<>();

    private final Predicate<SchemaNode> isAdded;
    private final Predicate<SchemaNode> isHarmless;

    private SecretFinder(List<VendorSecrets> known) {
        isAdded = known.stream().map(VendorSecrets::adds).reduce(_ -> false, Predicate::or);
        isHarmless = known.stream().map(VendorSecrets::clears).reduce(_ -> false, Predicate::or);
    }

    static Set<SchemaNode> leaves(SchemaNode root, SecretPaths paths) {
        var finder = new SecretFinder(paths.known());
        Set<SchemaNode> secret = SecretPaths.findAll(root, paths.secret());
        boolean byName = paths.defaults() == SecretPaths.Defaults.NAMES_AND_VALUES;
        if (byName || !secret.isEmpty()) {
            finder.walk(root, secret, paths.openIn(root), false, byName);
            List.copyOf(finder.found).forEach(finder::addCopies);
            finder.found.removeIf(SchemaNode::isSecretInYang);
        }
        return Set.copyOf(finder.found);
    }

    private void walk(
            SchemaNode parent, Set<SchemaNode> secret, Set<SchemaNode> open, boolean isInSecret, boolean byDefault) {
        for (SchemaNode node : parent.children()) {
            boolean isNamed = isInSecret || secret.contains(node);
            boolean hasDefaults = byDefault && !open.contains(node);
            if (node.kind() == SchemaNode.Kind.CONTAINER || node.kind() == SchemaNode.Kind.LIST) {
                walk(node, secret, open, isNamed, hasDefaults);
            } else if (isNamed || (hasDefaults && isText(node) && isRecognised(node))) {
                found.add(node);
            } else if (isTyped(node)) {
                references(node.type()).forEach(path -> leafrefs.put(path.substring(path.lastIndexOf('/') + 1), node));
            }
        }
    }

    private boolean isRecognised(SchemaNode leaf) {
        List<String> names = new ArrayList<>(List.of(leaf.module()));
        leaf.path()
                .elements()
                .forEach(element ->
                        names.add(element.name().substring(element.name().indexOf(':') + 1)));
        return (recogniser.isSecret(names, textTypes(leaf.type()).toList(), leaf.description(), leaf.isKey())
                        || isAdded.test(leaf))
                && !isHarmless.test(leaf);
    }

    /** A number, a flag or a reference with a secret's name only selects a secret. */
    static boolean isText(SchemaNode node) {
        return isTyped(node) && isText(node.type());
    }

    private static boolean isText(LeafType type) {
        return type.base() == LeafType.Base.STRING
                || type.base() == LeafType.Base.BINARY
                || type.members().stream().anyMatch(SecretFinder::isText);
    }

    /** The names of the typedefs through which a type takes text. */
    static Stream<String> textTypes(LeafType type) {
        return isText(type)
                ? Stream.concat(
                        Stream.<TypeDefinition<?>>iterate(
                                        type.definition(), Objects::nonNull, step -> step.getBaseType())
                                .map(step -> step.getQName().getLocalName()),
                        type.members().stream().flatMap(SecretFinder::textTypes))
                : Stream.empty();
    }

    private static boolean isTyped(SchemaNode node) {
        return node.kind() == SchemaNode.Kind.LEAF || node.kind() == SchemaNode.Kind.LEAF_LIST;
    }

    /** OpenConfig has a value in {@code config} and in {@code state}, and a key refers to it. */
    private void addCopies(SchemaNode leaf) {
        SchemaNode parent = Objects.requireNonNull(leaf.parent());
        List<SchemaNode> copies = new ArrayList<>();
        leafrefs.get(leaf.name()).stream()
                .filter(other -> targets(other).contains(leaf))
                .forEach(copies::add);
        if (leaf.isKey()) {
            targets(leaf).stream()
                    .filter(target -> parent.path().contains(target.path()))
                    .forEach(copies::add);
        }
        if (parent.name().equals("config") || parent.name().equals("state")) {
            copies.addAll(SecretPaths.find(parent, "../config/" + leaf.name()));
            copies.addAll(SecretPaths.find(parent, "../state/" + leaf.name()));
        }
        for (SchemaNode copy : copies) {
            if (isTyped(copy) && found.add(copy)) {
                addCopies(copy);
            }
        }
    }

    private Set<SchemaNode> targets(SchemaNode leaf) {
        Set<SchemaNode> known = targets.get(leaf);
        if (known == null) {
            known = new HashSet<>();
            targets.put(leaf, known); // before it is filled: references may form a cycle
            if (isTyped(leaf)) {
                known.addAll(references(leaf.type())
                        .flatMap(path -> follow(leaf, path))
                        .toList());
            }
        }
        return known;
    }

    private Stream<SchemaNode> follow(SchemaNode leaf, String path) {
        Matcher deref = DEREF.matcher(path);
        return deref.matches()
                ? follow(leaf, deref.group(1))
                        .flatMap(via -> targets(via).stream())
                        .flatMap(start -> SecretPaths.find(start, deref.group(2)).stream())
                : SecretPaths.find(path.startsWith("/") ? leaf.root() : leaf, path).stream();
    }

    private static Stream<String> references(LeafType type) {
        return type.definition() instanceof LeafrefTypeDefinition leafref
                ? Stream.of(PREDICATE_OR_PREFIX
                        .matcher(leafref.getPathStatement().getOriginalString())
                        .replaceAll(""))
                : type.members().stream().flatMap(SecretFinder::references);
    }
}
