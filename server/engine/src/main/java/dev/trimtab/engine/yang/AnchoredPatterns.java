package dev.trimtab.engine.yang;

import com.google.common.collect.ImmutableList;
import dev.trimtab.engine.pattern.PosixPattern;
import dev.trimtab.model.Quirk;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.opendaylight.yangtools.yang.ir.IRArgument;
import org.opendaylight.yangtools.yang.ir.IRStatement;

/**
 * Rewrites POSIX patterns as YANG's before anything else reads them, so that validation, OpenAPI documents and forms agree.
 *
 * <p>Patterns are POSIX in a module with OpenConfig's {@code regexp-posix}, and in all modules of a model with the quirk.
 */
final class AnchoredPatterns {
    private static final String EXTENSIONS = "openconfig-extensions";

    private final Sources written;
    private final boolean hasQuirk;
    private final Map<String, Set<String>> literals = new HashMap<>();
    private final List<Fault> literalAnchors = new ArrayList<>();
    private final Sources rewritten;

    AnchoredPatterns(Sources written, boolean hasQuirk) {
        this.written = written;
        this.hasQuirk = hasQuirk;
        this.rewritten = new Sources(written.all().stream().map(this::rewrite).toList());
    }

    Sources sources() {
        return rewritten;
    }

    /** As {@link ParsedSchema#literalPatterns}. */
    Map<String, Set<String>> literals() {
        return literals;
    }

    /** One sentence if the model seems to need the quirk. */
    List<String> warnings() {
        return literalAnchors.stream()
                .limit(1)
                .map(first -> first + (literalAnchors.size() > 1 ? " (" + literalAnchors.size() + " patterns)" : "")
                        + "; if they are meant as anchors, add the model with the quirk '"
                        + Quirk.ANCHORED_PATTERNS.text() + "'")
                .toList();
    }

    private Source rewrite(Source source) {
        boolean isDeclared = written.wholeModule(source).stream().anyMatch(AnchoredPatterns::declaresPosix);
        if (isDeclared || hasQuirk) {
            return Source.of(source.text(), rewrite(source.root(), isDeclared));
        }
        Node.root(source).walk(node -> {
            if (node.is("pattern") && PosixPattern.isAnchored(node.argument())) {
                literalAnchors.add(node.fault("has ^ or $, which are ordinary characters in YANG"));
            }
        });
        return source;
    }

    private static boolean declaresPosix(Source source) {
        return source.imports().stream()
                .filter(imported -> imported.name().equals(EXTENSIONS))
                .anyMatch(imported -> source.root().statements().stream()
                        .map(IRStatement::keyword)
                        .anyMatch(keyword -> imported.prefix().equals(keyword.prefix())
                                && keyword.identifier().equals("regexp-posix")));
    }

    private IRStatement rewrite(IRStatement statement, boolean isDeclared) {
        IRArgument argument = statement.argument();
        if (Statements.is(statement, "pattern")) {
            String posix = Statements.argument(statement);
            String xsd = PosixPattern.toXsd(posix);
            if (!xsd.equals(posix)) {
                argument = IRArgument.singleQuoted(xsd);
                if (isDeclared) {
                    literals.computeIfAbsent(xsd, _ -> new HashSet<>()).add(posix);
                }
            }
        }
        return IRStatement.of(
                statement.keyword(),
                argument,
                statement.startLine(),
                statement.startColumn(),
                statement.statements().stream()
                        .map(child -> rewrite(child, isDeclared))
                        .collect(ImmutableList.toImmutableList()));
    }
}
