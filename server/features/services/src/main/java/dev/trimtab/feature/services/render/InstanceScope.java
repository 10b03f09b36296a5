package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.collect.Maps;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.document.DocumentException;
import dev.trimtab.engine.xpath.Bindings;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.feature.services.catalog.LabelledTarget;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.template.Expressions;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.feature.services.template.Text;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The variables and the targets of one instance, for one run of a rule. Not thread-safe. */
final class InstanceScope implements Bindings {
    private static final Interner<RenderInput> INSTANCES = Interners.newWeakInterner();

    private final Offer offer;
    private final Template template;
    private final Inputs inputs;
    private final XNode instance;
    private final RenderInput name;
    private final Map<String, XNode> nodes = new HashMap<>();
    private final Map<String, TargetId> selected = new HashMap<>();
    private final Map<TargetId, XNode> read = new HashMap<>();

    /** @param node the instance, or a node in it */
    InstanceScope(Offer offer, Template template, Inputs inputs, XNode node) {
        this.offer = offer;
        this.template = template;
        this.inputs = inputs;
        this.instance = requireNonNull(node.ancestor(template.instances()));
        this.name = INSTANCES.intern(new RenderInput(
                offer.definition().name(),
                offer.home().id(),
                Inputs.path(instance).toString()));
        nodes.put(Expressions.INSTANCE, instance);
        instance.tree().beginEvaluation();
    }

    XNode instance() {
        return instance;
    }

    RenderInput name() {
        return name;
    }

    /** The targets that expressions have read through variables. */
    Set<TargetId> read() {
        return read.keySet();
    }

    void bind(String variable, XNode node) {
        nodes.put(variable, node);
    }

    void bind(String alias, TargetId target) {
        selected.put(alias, target);
    }

    @Override
    public Object value(String variable) {
        XNode node = nodes.get(variable);
        if (node != null) {
            return node;
        }
        if (variable.equals(Expressions.ENTERPRISE)) {
            return offer.home().enterprise();
        }
        Template.Selector selector = template.targets().get(variable);
        return selector == null ? label(variable.substring(Expressions.LABEL.length())) : root(selector);
    }

    private String label(String label) {
        return Optional.ofNullable(offer.home().labels().get(label))
                .orElseThrow(() -> new RenderException(
                        name,
                        "service " + name.service() + " needs the label '" + label + "' on target " + name.target()));
    }

    private XNode root(Template.Selector selector) {
        TargetId target = selected.computeIfAbsent(selector.alias(), _ -> {
            List<TargetId> found = select(selector, selector.name(), instance);
            if (found.size() != 1) {
                throw new DocumentException(
                        selector.line(),
                        "$" + selector.alias() + " is read, and stands for " + found.size() + " targets");
            }
            return found.getFirst();
        });
        return read.computeIfAbsent(target, _ -> {
            XNode root = inputs.root(target);
            root.tree().beginEvaluation();
            return root;
        });
    }

    /** A name that is not set selects nothing, so that a part of a service can be optional. */
    List<TargetId> select(Template.Selector selector, @Nullable Text targetName, XNode context) {
        Optional<String> wanted = targetName == null ? Optional.empty() : targetName.find(context, this);
        if (targetName != null && wanted.isEmpty()) {
            return List.of();
        }
        Map<String, String> labels = selector.labels() == null
                ? Map.of()
                : Map.copyOf(Maps.transformValues(selector.labels(), text -> text.require(instance, this)));
        ModelId model = selector.model().model().id();
        List<LabelledTarget> found = wanted
                .map(this::named)
                .orElse(offer.reachable().values())
                .stream()
                .filter(target -> target.model().name().equals(model.name())
                        && target.labels().entrySet().containsAll(labels.entrySet()))
                .toList();
        if (found.size() != 1 && (wanted.isPresent() || selector.labels() == null)) {
            throw new DocumentException(
                    selector.line(),
                    "'" + selector.alias() + "' needs one target"
                            + wanted.filter(_ -> read.isEmpty())
                                    .map(one -> " '" + one + "'")
                                    .orElse("")
                            + " with the model " + model.name() + ", and enterprise "
                            + offer.home().enterprise()
                            + " may use " + (found.isEmpty() ? "none" : found.size()));
        }
        for (LabelledTarget target : found) {
            if (!target.model().equals(model)) {
                throw new DocumentException(
                        selector.line(),
                        "'" + selector.alias() + "' is written for " + model + ", and its target has " + target.model()
                                + "; change the template and the target in one transaction");
            }
        }
        return found.stream().map(LabelledTarget::id).toList();
    }

    private Collection<LabelledTarget> named(String target) {
        try {
            LabelledTarget found = offer.reachable().get(new TargetId(target));
            return found == null ? List.of() : List.of(found);
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }
}
