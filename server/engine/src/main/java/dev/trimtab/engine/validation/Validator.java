package dev.trimtab.engine.validation;

import com.google.common.base.Suppliers;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModelLoadException;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.xpath.XSchema;
import dev.trimtab.engine.xpath.XSchemaBuilder;
import dev.trimtab.engine.xpath.XTree;
import dev.trimtab.engine.yang.Omissions;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidate;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeCandidateNode;
import org.opendaylight.yangtools.yang.data.tree.api.ModificationType;

/**
 * All constraints of one model that YANG types alone do not carry, compiled once; thread-safe.
 *
 * <p>Violations come sorted by path, rule and message; at most {@link #VIOLATIONS_MAX} of them, so that a configuration that is
 * wrong throughout costs no more than it helps.
 */
public final class Validator {
    public static final int VIOLATIONS_MAX = 1000;

    private final XSchema schema;
    private final RuleIndex index;
    private final Links links;
    private final List<String> warnings;

    /** Each has a tree as large as the model, so they are compiled on demand, and few are kept. */
    private final Cache<SchemaNode, ParameterRules> parameters =
            CacheBuilder.newBuilder().maximumSize(32).softValues().build();

    private final LoadedModel model;

    private Validator(LoadedModel model, XSchema schema, RuleIndex index, List<String> warnings) {
        this.model = model;
        this.warnings = warnings;
        this.schema = schema;
        this.index = index;
        this.links = new Links(schema, index.links());
    }

    /**
     * Compiles the constraints of a model.
     *
     * @throws ModelLoadException for an expression that cannot be compiled, naming module, node, expression and reason
     */
    public static Validator compile(LoadedModel model) {
        var omissions = new Omissions();
        Validator validator = compile(model, omissions);
        ModelLoadException.refuseFaults(model.description(), omissions);
        return validator;
    }

    /** Without the constraints that cannot be compiled. */
    static Validator compile(LoadedModel model, Omissions omissions) {
        XSchema schema = XSchemaBuilder.build(model.root(), model.schema());
        var xpaths = new XPathCompiler(model, omissions);
        RuleIndex index = RuleCompiler.compile(schema, model.schema(), xpaths);
        return new Validator(
                model,
                schema,
                index,
                Stream.concat(xpaths.warnings().stream(), omissions.warnings().stream())
                        .toList());
    }

    /** What the model's expressions probably do not mean as they are read. */
    List<String> warnings() {
        return warnings;
    }

    /**
     * The violations that a change adds: those of {@link #validateAll} of the result that the configuration did not have before,
     * except that a conflict of {@code exclusive} or {@code disjoint} is reported only at the leaves that the change concerns. A tree
     * without any content is no configuration yet: it breaks nothing, and the first change of it is checked as a whole.
     *
     * @param known the indexes of the tree before the change
     * @param candidate a change of a whole tree
     * @return the verdict, with the indexes of the tree after the change
     */
    public Verdict validate(ConstraintIndexes known, DataTreeCandidate candidate) {
        return validate(known, candidate, Tolerance.NONE);
    }

    /** The same for a change that may add some. */
    public Verdict validate(ConstraintIndexes known, DataTreeCandidate candidate, Tolerance tolerance) {
        return validate(known, candidate, tolerance, true);
    }

    /**
     * The indexes of the tree after a change that needs no check. What is {@link ConstraintIndexes#UNKNOWN} stays so.
     *
     * @param known the indexes of the tree before the change
     * @param candidate a change of a whole tree
     */
    public ConstraintIndexes follow(ConstraintIndexes known, DataTreeCandidate candidate) {
        return known.isKnown()
                ? validate(known, candidate, Tolerance.NONE, false).indexes()
                : known;
    }

    /** What is known about a tree: {@code indexes}, or else what there is to know, for which all of the tree is read. */
    public ConstraintIndexes known(ConstraintIndexes indexes, NormalizedNode root) {
        return indexes.isKnown()
                ? indexes
                : validateAll(root, new Report(), false).indexes();
    }

    /**
     * Who refers to something: the leaves that would refer to nothing if it were gone.
     *
     * @param known the indexes of the tree with it
     * @param before the whole tree with it
     * @param after the whole tree without it
     * @param wanted says whose references are asked for
     * @return at most {@value #VIOLATIONS_MAX}, with path and value
     */
    public List<Violation> referring(
            ConstraintIndexes known, NormalizedNode before, NormalizedNode after, Predicate<Path> wanted) {
        var others = new Tolerance(
                Set.of(),
                breach -> !ReferenceRules.APP_TAG.equals(breach.violation().appTag())
                        || !wanted.test(breach.violation().path()));
        var changed = new Delta(before.name(), before, after, null);
        return validate(
                        known(known, before),
                        new XTree(schema, before).root(),
                        new XTree(schema, after).root(),
                        changed,
                        others,
                        true)
                .violations();
    }

    /**
     * Checks everything.
     *
     * @param root the whole tree
     */
    public Verdict validateAll(NormalizedNode root) {
        return validateAll(root, Tolerance.NONE);
    }

    public Verdict validateAll(NormalizedNode root, Tolerance tolerance) {
        return validateAll(root, new Report(tolerance, null), true);
    }

    /** The violations of a stored configuration at the paths that are {@code wanted}. Reads all of it. */
    public BrokenRules brokenRules(NormalizedNode root, Set<String> waived, Predicate<Path> wanted) {
        var found = new BrokenRules.Builder();
        forEachBreach(root, waived, breach -> {
            if (wanted.test(breach.violation().path())) {
                found.add(breach);
            }
        });
        return found.build();
    }

    /** Tests whether a configuration has a violation, which may come from another version of the model. The first test reads all of it. */
    public Predicate<Breach> violatedIn(NormalizedNode root, Set<String> waived) {
        Supplier<Breaches> all = Suppliers.memoize(() -> {
            var found = new Breaches();
            forEachBreach(root, waived, found::add);
            return found;
        });
        return breach -> all.get().cover(breach);
    }

    private void forEachBreach(NormalizedNode root, Set<String> waived, Consumer<Breach> each) {
        if (!((ContainerNode) root).isEmpty()) {
            validateAll(root, Report.to(waived, each), true);
        }
    }

    /** Whether a rule that can be waived has this name. */
    public boolean hasRule(String name) {
        return index.hasRule(name);
    }

    /**
     * The indexes of a tree of which they are not known yet; unknown ones for a tree without any content. Costs what the tree does.
     *
     * @param root the whole tree
     */
    public ConstraintIndexes indexes(ConstraintIndexes known, NormalizedNode root) {
        return known.isKnown() || ((ContainerNode) root).isEmpty()
                ? known
                : validateAll(root, new Report(), false).indexes();
    }

    /**
     * Which defaults are in use in a configuration; for one thread.
     *
     * @param root the whole tree
     */
    public Existence existence(NormalizedNode root) {
        Set<SchemaNode> conditional = index.implied().conditional();
        return conditional.isEmpty()
                ? Existence.UNCONDITIONAL
                : new TreeExistence(conditional, new XTree(schema, root).root());
    }

    /** Whether the defaults in use inside an instance of a node can change while its own data stays the same. */
    public boolean defaultsDependOnOthers(SchemaNode node) {
        return index.implied().readingOutside().contains(node);
    }

    /** As {@link #existence}, but it judges the conditions of every node, also in a model whose defaults have none. */
    public Existence conditions(NormalizedNode root) {
        return new TreeExistence(index.implied().conditional(), new XTree(schema, root).root());
    }

    /**
     * The topmost nodes that exist by default in one of two configurations and do not exist in the other, because of a {@code when}
     * or of the case that is selected in a choice. Costs what the change can have touched.
     *
     * @param before the whole tree before the change
     * @param after the whole tree after it
     * @param edited the topmost nodes that were put or deleted; what is at or below one of them is not in the answer
     */
    public List<Instance> implied(NormalizedNode before, NormalizedNode after, List<Instance> edited) {
        return ImpliedChanges.of(
                index.implied(), new XTree(schema, before).root(), new XTree(schema, after).root(), edited);
    }

    /**
     * The constraints of the input or the output of an action.
     *
     * @throws ModelLoadException for an expression that cannot be compiled
     */
    public ParameterRules parameters(SchemaNode inputOrOutput) {
        return parameters.asMap().computeIfAbsent(inputOrOutput, node -> new ParameterRules(model, node));
    }

    /** The outermost node around the nodes whose {@code when} reads a node; empty if none does. */
    public Optional<SchemaNode> scopeOfConditionsOn(SchemaNode node) {
        return find(node).stream()
                .flatMap(read -> index.readersOf(read).stream())
                .filter(reader -> reader.task() instanceof Rule rule && rule.decidesExistence())
                .map(reader -> reader.pivot().node())
                .min(Comparator.comparingInt(SchemaNode::level));
    }

    /** Empty for state, which no constraint of a configuration reads. */
    private Optional<XSchema> find(SchemaNode node) {
        SchemaNode parent = node.parent();
        return parent == null ? Optional.of(schema) : find(parent).map(above -> above.child(node.qname()));
    }

    /** The model's references to other targets. */
    public Links links() {
        return links;
    }

    /** Whether an {@link Allocator} can find a value for a leaf. */
    public boolean canAllocate(SchemaNode leaf) {
        Pool pool = pool(leaf);
        return pool != null && pool.canAllocate();
    }

    @Nullable Pool pool(SchemaNode leaf) {
        return index.pool(leaf);
    }

    Collection<Pool> pools() {
        return index.pools();
    }

    /** The model as expressions see it. */
    public XSchema schema() {
        return schema;
    }

    XNode cursor(NormalizedNode root) {
        return new XTree(schema, root).root();
    }

    private Verdict validate(ConstraintIndexes known, DataTreeCandidate candidate, Tolerance tolerance, boolean check) {
        if (!candidate.getRootPath().isEmpty()) {
            throw new IllegalArgumentException("a change of a subtree: " + candidate.getRootPath());
        }
        DataTreeCandidateNode changed = candidate.getRootNode();
        NormalizedNode before = changed.dataBefore();
        NormalizedNode after = changed.dataAfter();
        if (after == null) {
            // The library's candidate for no change has no data either.
            boolean isSame = changed.modificationType() == ModificationType.UNMODIFIED;
            return new Report().toVerdict(isSame ? known : ConstraintIndexes.empty(index.slots()));
        }
        if (before == null || ((ContainerNode) before).isEmpty()) {
            return validateAll(after, new Report(tolerance, null), check);
        }
        return validate(
                known(known, before),
                new XTree(schema, before).root(),
                new XTree(schema, after).root(),
                Delta.ofRoot(before.name(), changed),
                tolerance,
                check);
    }

    private Verdict validate(
            ConstraintIndexes known, XNode before, XNode after, Delta changed, Tolerance tolerance, boolean check) {
        var report = new Report(tolerance, new Baseline(before, known));
        var agenda = new Agenda(index);
        var readers = new Readers(index, agenda, known, after);
        new ChangeWalk(index, agenda, readers).children(before, after, changed);
        ConstraintIndexes indexes = agenda.update(known, before, after, report);
        if (check) {
            agenda.check(indexes, report);
        }
        return report.toVerdict(indexes);
    }

    private Verdict validateAll(NormalizedNode root, Report report, boolean check) {
        var tree = new WholeTree(index, new XTree(schema, root).root(), report);
        ConstraintIndexes indexes = tree.indexes();
        if (check) {
            tree.check(indexes);
        }
        return report.toVerdict(indexes);
    }
}
