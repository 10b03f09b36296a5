package dev.trimtab.engine.yang;

import dev.trimtab.engine.expression.XPathParser;
import dev.trimtab.engine.expression.XPathSyntaxException;
import java.text.ParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.opendaylight.yangtools.yang.common.QNameModule;
import org.opendaylight.yangtools.yang.common.UnresolvedQName;
import org.opendaylight.yangtools.yang.ir.IRArgument;
import org.opendaylight.yangtools.yang.ir.StringEscaping;

/** Faults of arguments and names that yangtools finds too, but only one in each run. */
final class ArgumentRules {
    private static final Pattern PREFIX = Pattern.compile("([\\w.-]++):");
    private static final QNameModule ANY = QNameModule.of("urn:any");

    private final Definitions definitions;
    private final List<Fault> faults = new ArrayList<>();

    private ArgumentRules(Sources sources) {
        this.definitions = new Definitions(sources);
    }

    static List<Fault> check(Sources sources) {
        var rules = new ArgumentRules(sources);
        sources.all().forEach(source -> Node.root(source).walk(rules::check));
        return rules.faults;
    }

    private void check(Node node) {
        if (node.statement().keyword().prefix() != null) {
            checkDefined(node, "extension", node.keyword());
        } else if (node.is("base")) {
            checkDefined(node, "identity", node.argument());
        } else if (node.is("must") || node.is("when")) {
            checkExpression(node);
        } else if (node.is("path")) {
            checkPrefixes(node);
        } else if (node.isSchemaNode()
                && !node.argument().isEmpty()
                && UnresolvedQName.tryLocalName(node.argument()) == null) {
            faults.add(node.fault("has a name that is no identifier"));
        }
        checkEscapes(node);
    }

    private void checkDefined(Node node, String keyword, String name) {
        if (!definitions.isInModule(node.source(), keyword, name)) {
            faults.add(node.fault("is no " + keyword + " in scope"));
        }
    }

    private void checkExpression(Node node) {
        try {
            XPathParser.parse(
                    node.argument(), prefix -> node.source().moduleOf(prefix).isPresent() ? ANY : null);
        } catch (XPathSyntaxException e) {
            faults.add(node.fault("is no XPath expression: " + e.getMessage()));
        }
    }

    private void checkPrefixes(Node node) {
        PREFIX.matcher(node.argument())
                .results()
                .map(prefix -> prefix.group(1))
                .filter(prefix -> node.source().moduleOf(prefix).isEmpty())
                .findFirst()
                .ifPresent(prefix -> faults.add(node.fault("has the prefix '" + prefix + "', which no import gives")));
    }

    private void checkEscapes(Node node) {
        IRArgument argument = node.statement().argument();
        if (argument != null && node.source().version11()) {
            try {
                argument.asString(StringEscaping.RFC7950);
            } catch (ParseException e) {
                faults.add(node.fault("is no string of YANG 1.1: " + e.getMessage()));
            }
        }
    }
}
