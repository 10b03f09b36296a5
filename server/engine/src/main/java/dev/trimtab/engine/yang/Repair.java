package dev.trimtab.engine.yang;

import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.opendaylight.yangtools.yang.ir.IRStatement;

/**
 * The least that has to go for one fault.
 *
 * @param node is left out; a type that is needed becomes {@code string}
 * @param outcome the end of the warning
 */
record Repair(Node node, String outcome) {
    /** yangtools names the statement around one that is misplaced or repeated. */
    private static final Pattern NAMES_A_CHILD =
            Pattern.compile("([A-Z_]+) is not valid for|Maximal count of ([A-Z_]+)");

    private static final Set<String> CHECKS =
            Set.of("must", "when", "pattern", "range", "length", "unique", "mandatory", "min-elements", "max-elements");

    /** The statements that the one around them cannot do without. */
    private static final Set<String> ESSENTIAL =
            Set.of("key", "path", "fraction-digits", "namespace", "prefix", "belongs-to", "yang-version", "deviate");

    /** Empty if nothing can go without showing a secret. */
    static Optional<Repair> of(Node faulty, String reason, Sources sources) {
        Node node = culprit(faulty, reason);
        Node parent = node.parent();
        if (parent == null) {
            return Optional.of(new Repair(node, "the " + node.keyword() + " is left out"));
        }
        if (SecretRules.mayBeMark(node)) {
            return Optional.of(parent)
                    .filter(Node::isSchemaNode)
                    .map(marked -> new Repair(marked, marked.title() + " is left out, since it is secret"));
        }
        if (reason.contains("collision") && SecretRules.hasMarkWithin(node, new Definitions(sources))) {
            return Optional.empty(); // its values would be read through the other node of that name
        }
        if (isEssential(node, parent)) {
            return of(parent, "", sources).map(repair -> repair.namedAfter(faulty));
        }
        return Optional.of(least(node, parent, sources).namedAfter(faulty));
    }

    private static Node culprit(Node faulty, String reason) {
        Matcher child = NAMES_A_CHILD.matcher(reason);
        List<String> keywords = List.of();
        if (child.find()) {
            String name = Objects.requireNonNullElse(child.group(1), child.group(2));
            keywords = List.of(name.toLowerCase(Locale.ROOT).replace('_', '-'));
        } else if (faulty.isSchemaNode() && reason.matches("(?is).*\\bdefault\\s.*|.* default")) {
            keywords = List.of("default", "mandatory");
        }
        return keywords.stream()
                .flatMap(keyword -> faulty.children(keyword).reduce((_, last) -> last).stream())
                .findFirst()
                .orElse(faulty);
    }

    private static boolean isEssential(Node node, Node parent) {
        boolean isOnly = parent.children(node.keyword()).count() == 1;
        boolean isPartOfType = parent.is("type") && (node.is("enum") || node.is("bit") || node.is("base"));
        return isOnly && (isPartOfType || ESSENTIAL.contains(node.keyword()));
    }

    private static Repair least(Node node, Node parent, Sources sources) {
        IRStatement date = Statements.child(node.statement(), "revision-date");
        List<Source> revisions =
                node.is("import") ? sources.modules(node.argument()) : sources.submodules(node.argument());
        if (date != null && !revisions.isEmpty()) {
            return new Repair(node.child(date), revisions.getFirst().file() + " is used");
        }
        if (node.is("type") && becomesString(node)) {
            return new Repair(node, "any text is taken");
        }
        if (node.is("if-feature")) {
            return new Repair(node, parent.title() + " is there whatever the features");
        }
        boolean isCheck = CHECKS.contains(node.keyword());
        return new Repair(node, isCheck ? "it is not checked" : "it is left out");
    }

    /** Whether a faulty type is replaced. One that is misplaced, repeated or in a deviation just goes. */
    static boolean becomesString(Node type) {
        Node parent = type.parent();
        return parent != null
                && !(type.argument().equals("string")
                        && type.statement().statements().isEmpty())
                && (parent.is("type")
                        || (Set.of("leaf", "leaf-list", "typedef").contains(parent.keyword())
                                && parent.children("type").count() == 1));
    }

    /** The fault's sentence is about another statement than the one that goes. */
    private Repair namedAfter(Node faulty) {
        return node.equals(faulty) || !outcome.startsWith("it ")
                ? this
                : new Repair(node, node.title() + outcome.substring("it".length()));
    }
}
