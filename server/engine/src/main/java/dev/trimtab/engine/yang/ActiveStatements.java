package dev.trimtab.engine.yang;

import static dev.trimtab.engine.yang.Statements.with;

import com.google.common.collect.ImmutableList;
import dev.trimtab.engine.yang.Source.Reference;
import java.util.Set;
import java.util.TreeSet;
import org.opendaylight.yangtools.yang.ir.IRStatement;

/**
 * What of a source takes part in the model (RFC 7950 section 5.6.5).
 *
 * <p>A module that is only imported from lends its typedefs, groupings, identities, features and extensions. Its nodes, augments
 * and deviations are not there. An import without revision means the revision that is implemented.
 */
final class ActiveStatements {
    private static final Set<String> INACTIVE = Set.of(
            "anydata",
            "anyxml",
            "augment",
            "choice",
            "container",
            "deviation",
            "leaf",
            "leaf-list",
            "list",
            "notification",
            "rpc",
            "uses");

    private final Sources sources;
    private final Definitions definitions;

    private final Set<Node> mandatoryAllowed;

    /** See {@link ParsedSchema#removedParameters}. */
    private final Set<Node> removingParameters;

    /** @param mandatoryAllowed augments that get a {@code when} that always holds, with which yangtools takes their mandatory nodes */
    ActiveStatements(Sources sources, Set<Node> mandatoryAllowed) {
        this.mandatoryAllowed = mandatoryAllowed;
        this.removingParameters = TargetRules.removingParameters(sources);
        this.sources = sources;
        this.definitions = new Definitions(sources);
    }

    IRStatement of(Source source) {
        boolean implemented = sources.isImplemented(source);
        IRStatement root = withSiblings(source);
        return with(
                root,
                root.statements().stream()
                        .filter(statement -> implemented || !isInactive(statement))
                        .filter(statement ->
                                !removingParameters.contains(Node.root(source).child(statement)))
                        .map(statement ->
                                mandatoryAllowed.contains(Node.root(source).child(statement))
                                        ? plus(statement, "when", "true()")
                                        : statement)
                        .map(statement -> Statements.is(statement, "import") ? pinned(statement) : statement)
                        .map(statement -> mountPrefix(source).isEmpty() ? statement : withoutMounts(statement, source))
                        .collect(ImmutableList.toImmutableList()));
    }

    private static String mountPrefix(Source source) {
        return source.imports().stream()
                .filter(imported -> imported.name().equals("ietf-yang-schema-mount"))
                .map(Reference::prefix)
                .findFirst()
                .orElse("");
    }

    /** RFC 8532 puts a mount point where RFC 8528 has none; nothing is mounted here, so it can go. */
    private static IRStatement withoutMounts(IRStatement statement, Source source) {
        boolean mayMount = Statements.is(statement, "container") || Statements.is(statement, "list");
        return with(
                statement,
                statement.statements().stream()
                        .filter(child -> mayMount
                                || !child.keyword().identifier().equals("mount-point")
                                || !mountPrefix(source).equals(child.keyword().prefix()))
                        .map(child -> withoutMounts(child, source))
                        .collect(ImmutableList.toImmutableList()));
    }

    private static boolean isInactive(IRStatement statement) {
        return statement.keyword().prefix() == null
                && INACTIVE.contains(statement.keyword().identifier());
    }

    private IRStatement pinned(IRStatement statement) {
        Reference reference = Reference.of(statement);
        if (!reference.revision().isEmpty() || sources.modules(reference.name()).size() < 2) {
            return statement;
        }
        String revision = sources.imported(reference).orElseThrow().revision();
        // yangtools takes the newest by itself, and a module of version 1 must not import one of 1.1 by revision.
        boolean isNewest = sources.modules(reference.name()).stream()
                .allMatch(one -> one.revision().compareTo(revision) <= 0);
        return isNewest ? statement : plus(statement, "revision-date", revision);
    }

    private static IRStatement plus(IRStatement statement, String keyword, String argument) {
        return with(
                statement,
                ImmutableList.<IRStatement>builder()
                        .addAll(statement.statements())
                        .add(Statements.at(statement, keyword, argument))
                        .build());
    }

    /** In YANG 1.1 a submodule sees all that its module includes (RFC 7950 section 5.1). yangtools shows it only what it includes itself. */
    private IRStatement withSiblings(Source source) {
        if (source.isModule() || !source.version11()) {
            return source.root();
        }
        Set<String> siblings = new TreeSet<>();
        Node.root(source).walk(node -> {
            Node definition = node.is("uses") || node.is("type")
                    ? definitions.find(node, node.is("uses") ? "grouping" : "typedef", node.argument())
                    : null;
            if (definition != null
                    && !definition.source().isModule()
                    && definition.source().moduleName().equals(source.moduleName())) {
                siblings.add(definition.source().name());
            }
        });
        siblings.remove(source.name());
        source.includes().forEach(include -> siblings.remove(include.name()));
        IRStatement root = source.root();
        for (String sibling : siblings) {
            root = plus(root, "include", sibling);
        }
        return root;
    }
}
