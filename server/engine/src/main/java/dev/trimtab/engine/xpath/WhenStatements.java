package dev.trimtab.engine.xpath;

import dev.trimtab.engine.schema.ChoiceStep;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SchemaNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.common.QNameModule;
import org.opendaylight.yangtools.yang.model.api.AugmentationSchemaNode;
import org.opendaylight.yangtools.yang.model.api.AugmentationTarget;
import org.opendaylight.yangtools.yang.model.api.DataNodeContainer;
import org.opendaylight.yangtools.yang.model.api.DataSchemaNode;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;
import org.opendaylight.yangtools.yang.model.api.EffectiveStatementEquivalent;
import org.opendaylight.yangtools.yang.model.api.UsesNode;
import org.opendaylight.yangtools.yang.model.api.meta.EffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.DescriptionEffectiveStatement;
import org.opendaylight.yangtools.yang.model.api.stmt.WhenEffectiveStatement;

/** Finds the {@code when} statements that a node depends on. Source: RFC 7950 section 7.21.5. */
public final class WhenStatements {
    private WhenStatements() {}

    /** All that decide whether {@code node} may exist, from the outermost; empty for the root. */
    public static List<When> of(LoadedModel model, SchemaNode node) {
        SchemaNode parent = node.parent();
        if (parent == null) {
            return List.of();
        }
        List<When> found = new ArrayList<>();
        Object target = parent.parent() == null ? model.schema() : parent.effective();
        for (ChoiceStep step : node.choices()) {
            found.addAll(around(target, step.choiceNode()));
            found.addAll(ofChoiceOrCase(step.choiceNode()));
            found.addAll(around(step.choiceNode(), step.caseNode()));
            found.addAll(ofChoiceOrCase(step.caseNode()));
            target = step.caseNode();
        }
        found.addAll(around(target, node.effective()));
        found.addAll(ofDataNode(node.effective()));
        return found;
    }

    static List<When> ofDataNode(DataSchemaNode node) {
        return read(node, node.getQName().getModule(), false);
    }

    static List<When> ofChoiceOrCase(DataSchemaNode node) {
        return read(node, node.getQName().getModule(), true);
    }

    /** Those of the augments and uses that brought {@code child} into {@code target}: a data node, a choice, a case, or the root. */
    static List<When> around(Object target, DataSchemaNode child) {
        List<When> found = new ArrayList<>();
        QNameModule module = child.getQName().getModule();
        if (target instanceof AugmentationTarget augmented) {
            for (AugmentationSchemaNode augment : augmented.getAvailableAugmentations()) {
                if (augment.dataChildByName(child.getQName()) != null) {
                    found.addAll(read(augment, module, true));
                    addUses(augment.getUses(), child, found);
                }
            }
        }
        if (target instanceof EffectiveModelContext model) {
            model.findModule(module).ifPresent(each -> addUses(each.getUses(), child, found));
        } else if (target instanceof DataNodeContainer container) {
            addUses(container.getUses(), child, found);
        }
        return found;
    }

    /** Those of the augments and uses that brought an action into {@code target}. */
    static List<When> aroundAction(DataNodeContainer target, QName action) {
        List<When> found = new ArrayList<>();
        if (target instanceof AugmentationTarget augmented) {
            for (AugmentationSchemaNode augment : augmented.getAvailableAugmentations()) {
                if (augment.findAction(action).isPresent()) {
                    found.addAll(read(augment, action.getModule(), true));
                    addUsesOfAction(augment.getUses(), action, found);
                }
            }
        }
        addUsesOfAction(target.getUses(), action, found);
        return found;
    }

    private static void addUsesOfAction(Collection<? extends UsesNode> uses, QName action, List<When> found) {
        for (UsesNode use : uses) {
            if (use.getSourceGrouping().getActions().stream()
                    .anyMatch(one -> one.getQName().getLocalName().equals(action.getLocalName()))) {
                found.addAll(read(use, action.getModule(), true));
                addUsesOfAction(use.getSourceGrouping().getUses(), action, found);
            }
        }
    }

    /** A grouping's nodes take the module of the place that uses it: they are known by their local names. */
    private static void addUses(Collection<? extends UsesNode> uses, DataSchemaNode child, List<When> found) {
        for (UsesNode use : uses) {
            boolean brought = use.getSourceGrouping().getChildNodes().stream()
                    .anyMatch(node -> node.getQName()
                            .getLocalName()
                            .equals(child.getQName().getLocalName()));
            if (brought && child.isAddedByUses()) {
                found.addAll(read(use, child.getQName().getModule(), true));
                addUses(use.getSourceGrouping().getUses(), child, found);
            }
        }
    }

    private static List<When> read(Object statement, QNameModule module, boolean onParent) {
        return effective(statement)
                .streamEffectiveSubstatements(WhenEffectiveStatement.class)
                .map(when -> new When(
                        XPathCompiler.bound(when.argument()),
                        module,
                        when.findFirstEffectiveSubstatementArgument(DescriptionEffectiveStatement.class)
                                .orElse(""),
                        onParent))
                .toList();
    }

    private static EffectiveStatement<?, ?> effective(Object statement) {
        return switch (statement) {
            case EffectiveStatement<?, ?> itself -> itself;
            case EffectiveStatementEquivalent<?> equivalent -> equivalent.asEffectiveStatement();
            default -> throw new IllegalStateException("not a statement: " + statement);
        };
    }
}
