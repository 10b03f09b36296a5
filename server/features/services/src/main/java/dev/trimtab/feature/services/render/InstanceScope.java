package dev.trimtab.feature.services.render;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import com.google.common.base.Suppliers;
import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.collect.Maps;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.documents.DocumentException;
import dev.trimtab.engine.xpath.Bindings;
import dev.trimtab.engine.xpath.EvaluationException;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.feature.services.catalog.LabelledTarget;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.template.Expressions;
import dev.trimtab.feature.services.template.Rule;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.feature.services.template.Text;
import dev.trimtab.feature.services.template.Variant;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The variables and the targets of one instance, for one run of a rule. Not thread-safe. */
final class InstanceScope implements Bindings {
    /** Characters of an offer's list in a message. */
    private static final int LISTED_MAX = 255;

    private static final Interner<RenderInput> INSTANCES = Interners.newWeakInterner();

    private final Offer offer;
    private final Template template;
    private final Inputs inputs;
    private final XNode instance;
    private final RenderInput name;
    private final Map<String, XNode> nodes = new HashMap<>();
    private final Map<String, TargetId> selected = new HashMap<>();
    private final Map<TargetId, XNode> read = new HashMap<>();
    private final Set<String> unmatched = new HashSet<>();
    private final List<String> secrets = new ArrayList<>();
    private Variant variant = Variant.ONLY;
    private boolean counts = true;
    private boolean hasCounted;

    private final Map<String, Supplier<Optional<String>>> texts = new HashMap<>();
    private final Deque<Pass> passes = new ArrayDeque<>();

    /** Where one loop stands. */
    private record Pass(XNode node, Bindings.Position position) {}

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
        template.declared().values().forEach((variable, value) -> bind(variable, value.text(), instance));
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

    /**
     * Begins a variant of a rule or a pool. Returns whether it is the one for the targets that the instance reads.
     *
     * @param written the target that a rule writes, of which {@link #select} gives only those of the variant
     */
    boolean use(Variant next, String written) {
        variant = next;
        return next.models().keySet().stream()
                .allMatch(alias -> alias.equals(written) || next.isFor(alias, modelOf(alias)));
    }

    /** If it stands for no single target, the first variant has to say so. */
    private ModelId modelOf(String alias) {
        Template.Selector selector = requireNonNull(template.targets().get(alias));
        try {
            List<LabelledTarget> found = matching(selector, selector.name(), instance);
            return found.isEmpty()
                    ? selector.written().getFirst()
                    : found.getFirst().model();
        } catch (DocumentException | EvaluationException | RenderException _) {
            return selector.written().getFirst();
        }
    }

    /** The labels that were looked for, and that no target has; in words. */
    Set<String> unmatched() {
        return unmatched;
    }

    void bind(String variable, XNode node) {
        nodes.put(variable, node);
    }

    void bind(String alias, TargetId target) {
        selected.put(alias, target);
    }

    void bind(String variable, Text value, XNode context) {
        texts.put(variable, Suppliers.memoize(() -> value.find(context, this)));
    }

    void enterLoop(XNode node, int index, int size) {
        passes.addLast(new Pass(node, new Bindings.Position(index, size)));
    }

    void leaveLoop() {
        passes.removeLast();
    }

    /** Of all loops, from the outermost. */
    IntStream positions() {
        return passes.stream().mapToInt(pass -> pass.position().index());
    }

    @Override
    public Bindings.Position position(XNode context) {
        if (!counts || passes.isEmpty() || !passes.getLast().node().equals(context)) {
            return new Bindings.Position(1, 1);
        }
        hasCounted = true;
        return passes.getLast().position();
    }

    @Override
    public void readSecret(String text) {
        secrets.add(text);
    }

    /** How often expressions have read a leaf that is secret by its value. */
    int secretsRead() {
        return secrets.size();
    }

    /** Whether a text has such a secret that was read earlier, as for a variable. */
    boolean repeatsSecret(String text) {
        return !secrets.isEmpty() && secrets.stream().anyMatch(text::contains);
    }

    /** Makes {@code position()} and {@code last()} give 1, as they did up to release 0.4.0. */
    void stopCounting() {
        counts = false;
    }

    /** Whether an expression has asked where a loop stands. */
    boolean hasCounted() {
        return hasCounted;
    }

    @Override
    public XNode node(String variable) {
        XNode node = nodes.get(variable);
        return node != null ? node : root(requireNonNull(template.targets().get(variable)));
    }

    @Override
    public Optional<String> text(String variable) {
        Supplier<Optional<String>> named = texts.get(variable);
        if (named != null) {
            return named.get();
        }
        return Optional.of(
                variable.equals(Expressions.ENTERPRISE)
                        ? offer.home().enterprise()
                        : label(variable.substring(Expressions.LABEL.length())));
    }

    void requireOffered(Rule.Offered offered, XNode context) {
        List<String> wanted = offered.values().stream()
                .map(text -> text.require(context, this))
                .toList();
        if (offered.items(offer.home().labels()).noneMatch(wanted::equals)) {
            throw new RenderException(
                    name,
                    String.join(":", wanted) + " is not offered; the offer has these " + offered.label() + ": "
                            + Ascii.truncate(label(offered.label()), LISTED_MAX, "..."));
        }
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
            root.tree().bind(this);
            root.tree().beginEvaluation();
            return root;
        });
    }

    /** The matching targets that the variant is for. */
    List<TargetId> select(Template.Selector selector, @Nullable Text targetName, XNode context) {
        List<TargetId> found = matching(selector, targetName, context).stream()
                .filter(target -> variant.isFor(selector.alias(), target.model()))
                .map(LabelledTarget::id)
                .toList();
        Variant.Misfit misfit = variant.misfit();
        if (misfit != null && !found.isEmpty()) {
            throw new DocumentException(misfit.line(), misfit.reason());
        }
        return found;
    }

    /** A name that is not set selects nothing, so that a part of a service can be optional. */
    private List<LabelledTarget> matching(Template.Selector selector, @Nullable Text targetName, XNode context) {
        Optional<String> wanted = targetName == null ? Optional.empty() : targetName.find(context, this);
        if (targetName != null && wanted.isEmpty()) {
            return List.of();
        }
        Map<String, String> labels = selector.labels() == null
                ? Map.of()
                : Map.copyOf(Maps.transformValues(selector.labels(), text -> text.require(instance, this)));

        List<LabelledTarget> found = wanted
                .map(this::named)
                .orElse(offer.reachable().values())
                .stream()
                .filter(target -> selector.accepts(target.model())
                        && target.labels().entrySet().containsAll(labels.entrySet()))
                .toList();
        if (found.size() != 1 && (wanted.isPresent() || selector.labels() == null)) {
            throw new DocumentException(
                    selector.line(),
                    "'" + selector.alias() + "' needs one target"
                            + wanted.filter(_ -> read.isEmpty())
                                    .map(one -> " '" + one + "'")
                                    .orElse("")
                            + " with the model "
                            + selector.written().stream()
                                    .map(ModelId::name)
                                    .distinct()
                                    .collect(Collectors.joining(" or "))
                            + ", and enterprise "
                            + offer.home().enterprise()
                            + " may use " + (found.isEmpty() ? "none" : found.size()));
        }
        if (found.isEmpty() && !matchesForOtherRules(selector, labels)) {
            unmatched.add(
                    labels.isEmpty()
                            ? "the model " + selector.written().getFirst().name()
                            : (labels.size() == 1 ? "the label " : "the labels ")
                                    + Joiner.on(", ").withKeyValueSeparator('=').join(new TreeMap<>(labels)));
        }
        return found;
    }

    /** A template may ask for the same labels once for each model, and a site need not have all of them. */
    private boolean matchesForOtherRules(Template.Selector selector, Map<String, String> labels) {
        return template.targets().values().stream()
                .filter(selector::hasSameLabels)
                .anyMatch(other -> offer.reachable().values().stream()
                        .anyMatch(target -> other.accepts(target.model())
                                && target.labels().entrySet().containsAll(labels.entrySet())));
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
