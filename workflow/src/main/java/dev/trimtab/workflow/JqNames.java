package dev.trimtab.workflow;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import net.thisptr.jackson.jq.internal.tree.AssignPipeComponent;
import net.thisptr.jackson.jq.internal.tree.ForeachExpression;
import net.thisptr.jackson.jq.internal.tree.FormattingFilter;
import net.thisptr.jackson.jq.internal.tree.FunctionCall;
import net.thisptr.jackson.jq.internal.tree.ImportStatement;
import net.thisptr.jackson.jq.internal.tree.PipedQuery;
import net.thisptr.jackson.jq.internal.tree.ReduceExpression;
import net.thisptr.jackson.jq.internal.tree.VariableAccess;
import net.thisptr.jackson.jq.internal.tree.VariableKeyFieldConstruction;
import net.thisptr.jackson.jq.internal.tree.literal.StringLiteral;
import net.thisptr.jackson.jq.internal.tree.matcher.matchers.ObjectMatcher;
import net.thisptr.jackson.jq.internal.tree.matcher.matchers.ValueMatcher;

/**
 * The names that an expression uses and does not define.
 *
 * @param variables without their {@code $}
 * @param functions each with its number of arguments, such as {@code map/1}
 */
record JqNames(Set<String> variables, Set<String> functions) {
    /** Reads a syntax tree that is not metered yet. */
    static JqNames of(Object tree) {
        var names = new JqNames(new TreeSet<>(), new TreeSet<>());
        names.visit(tree, Set.of());
        return names;
    }

    private void visit(Object node, Set<String> bound) {
        if (node instanceof VariableAccess || node instanceof VariableKeyFieldConstruction) {
            if (!bound.contains(name(node))) {
                variables.add(name(node));
            }
        } else if (node instanceof PipedQuery) {
            visitPipe(node, bound);
        } else if (node instanceof ReduceExpression || node instanceof ForeachExpression) {
            visitLoop(node, bound);
        } else {
            if (node instanceof FunctionCall) {
                functions.add(name(node) + "/"
                        + JqTree.require(node, "args", List.class).size());
            } else if (node instanceof FormattingFilter) {
                functions.add("@" + name(node) + "/0");
            } else if (node instanceof ImportStatement) {
                functions.add("import");
            }
            JqTree.children(node).forEach(child -> visit(child, bound));
        }
    }

    private void visitPipe(Object pipe, Set<String> outer) {
        Set<String> bound = new HashSet<>(outer);
        for (Object component : JqTree.children(pipe)) {
            visit(component, bound);
            if (component instanceof AssignPipeComponent assignment) {
                bind(assignment.matcher, bound);
            }
        }
    }

    private void visitLoop(Object loop, Set<String> outer) {
        Set<String> inner = new HashSet<>(outer);
        bind(JqTree.require(loop, "matcher", Object.class), inner);
        JqTree.rewrite(loop, (field, child) -> {
            visit(child, Set.of("iterExpr", "initExpr", "matcher").contains(field) ? outer : inner);
            return child;
        });
    }

    private static void bind(Object pattern, Set<String> bound) {
        if (pattern instanceof ValueMatcher) {
            bound.add(name(pattern));
        } else if (pattern instanceof ObjectMatcher.FieldMatcher field) {
            if (JqTree.require(field, "dollar", Boolean.class)) {
                bound.add(JqTree.require(field, "name", StringLiteral.class)
                        .value()
                        .asText());
            }
            bind(field.matcher(), bound);
        } else {
            JqTree.children(pattern).forEach(child -> bind(child, bound));
        }
    }

    private static String name(Object node) {
        Object module = JqTree.get(node, "moduleName");
        return (module == null ? "" : module + "::") + JqTree.require(node, "name", String.class);
    }
}
