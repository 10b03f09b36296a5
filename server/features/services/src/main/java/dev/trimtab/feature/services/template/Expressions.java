package dev.trimtab.feature.services.template;

import com.google.common.collect.Maps;
import dev.trimtab.documents.DocumentException;
import dev.trimtab.documents.Node;
import dev.trimtab.engine.expression.XPathSyntaxException;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.xpath.Place;
import dev.trimtab.engine.xpath.TemplateExpression;
import dev.trimtab.engine.xpath.UnsupportedXPathException;
import dev.trimtab.engine.xpath.Variables;
import dev.trimtab.engine.xpath.XSchema;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Compiles the expressions of one rule or selector, and collects what they read. Not thread-safe. */
public final class Expressions {
    public static final String INSTANCE = "instance";
    public static final String ENTERPRISE = "enterprise";
    public static final String LABEL = "label.";

    private final List<LoadedModel> models;
    private final Declarations declared;
    private final Set<String> texts = new HashSet<>(Set.of(ENTERPRISE));
    private final Variables variables;
    private final Set<Place> reads = new LinkedHashSet<>();

    private boolean usesPosition;

    Expressions(List<ServedModel> models, XSchema instances, Declarations declared) {
        this.declared = declared;
        this.variables = new Variables(
                new HashMap<>(),
                name -> texts.contains(name) || name.startsWith(LABEL),
                declared.tables(),
                new HashSet<>(),
                new HashSet<>());
        texts.addAll(declared.values().keySet());
        this.models = models.stream().map(ServedModel::model).toList();
        variables.nodes().put(INSTANCE, instances);
    }

    void declare(Template.Selector target) {
        declare(target.alias(), target.model().validator().schema(), target.line());
    }

    void declare(String name, XSchema node, int line) {
        variables.nodes().put(free(name, line), node);
    }

    void declareText(String name, int line) {
        texts.add(free(name, line));
    }

    private String free(String name, int line) {
        if (texts.contains(name) || variables.nodes().containsKey(name)) {
            throw new DocumentException(line, "the name '" + name + "' is taken");
        }
        return Members.name(name, line);
    }

    boolean usesPosition() {
        return usesPosition;
    }

    boolean uses(String variable) {
        return variables.used().contains(variable);
    }

    Set<String> used() {
        return variables.used();
    }

    Set<Place> reads() {
        return reads;
    }

    /** A text that must not depend on a secret. */
    Text text(Node node, XSchema context) {
        return text(Members.text(node), node.line(), context, null);
    }

    /** @param leaf that gets the text as its value; null if none does */
    Text text(String source, int line, XSchema context, @Nullable SchemaNode leaf) {
        return Text.parse(source, line, text -> {
            TemplateExpression expression = compile(text, line, context, leaf);
            if (expression.results().stream().anyMatch(place -> place.schema().type() == null)) {
                throw new DocumentException(line, "'" + text + "' is no leaf, so it has no value");
            }
            return expression;
        });
    }

    /** A plain path may ask whether a secret is set: its mask shows that to every reader. */
    TemplateExpression condition(Node node, XSchema context) {
        String text = Members.text(node);
        TemplateExpression condition = compile(
                text,
                node.line(),
                context,
                Schemas.below(context, text).map(XSchema::node).orElse(null));
        warn(condition.flags(true), node.line());
        return condition;
    }

    TemplateExpression compile(Node node, XSchema context) {
        return compile(Members.text(node), node.line(), context, null);
    }

    private TemplateExpression compile(String text, int line, XSchema context, @Nullable SchemaNode leaf) {
        try {
            var expression = new TemplateExpression(text, models, context, variables);
            if (expression.dependencies().orderMatters()) {
                throw new DocumentException(
                        line,
                        "'" + text + "' depends on the order of entries; select an entry by its keys, or use for-each");
            }
            expression.dependencies().places().forEach(place -> checkSecret(place.schema(), leaf, line));
            if (leaf != null
                    && leaf.isMarked()
                    && expression.results().stream()
                            .map(place -> place.schema().node())
                            .anyMatch(source -> !source.isSecret() && !source.isMarked())) {
                warnOfPlainSecret(leaf, line);
            }
            reads.addAll(expression.dependencies().places());
            for (Declarations.NamedValue value :
                    Maps.filterKeys(declared.values(), expression::uses).values()) {
                reads.addAll(value.reads());
                used().addAll(value.variables());
            }
            usesPosition |= expression.usesPosition();
            warn(expression.flags(false), line);
            return expression;
        } catch (UnsupportedXPathException | XPathSyntaxException e) {
            throw new DocumentException(line, "'" + text + "': " + e.getMessage());
        }
    }

    /** It is no fault: the template may be older than the mark. */
    void warnOfPlainSecret(SchemaNode leaf, int line) {
        declared.warnings()
                .add("line " + line + ": " + leaf.path()
                        + " is a secret, but readers see its source; take it from a secret leaf of the instance");
    }

    private void warn(List<String> flags, int line) {
        flags.forEach(flag -> declared.warnings()
                .add("line " + line + ": the condition '" + flag + "' holds also when that leaf is false; write " + flag
                        + " = 'true', or boolean(" + flag + ") to ask whether it is set"));
    }

    private void checkSecret(XSchema read, @Nullable SchemaNode leaf, int line) {
        if (read.type() == null) {
            return;
        }
        var flow = new Flow(read.node(), leaf, line);
        if (flow.leaks(node -> node.isSecret() || node.isMarked())) {
            throw new DocumentException(
                    line,
                    read.node().path() + " is a secret, and can only be the value of a leaf that is as secret"
                            + (leaf == null || !read.node().isMarked()
                                    ? ""
                                    : ". Readers see what the service has written to " + leaf.path()
                                            + "; mark that leaf with 'trimtab models secrets', or call the source public"));
        }
        declared.flows().add(flow);
    }
}
