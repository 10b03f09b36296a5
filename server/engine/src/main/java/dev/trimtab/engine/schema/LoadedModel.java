package dev.trimtab.engine.schema;

import com.google.common.collect.Sets;
import dev.trimtab.engine.yang.LoadChecks;
import dev.trimtab.engine.yang.Omissions;
import dev.trimtab.engine.yang.ParsedSchema;
import dev.trimtab.engine.yang.SchemaParser;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import java.util.Collections;
import java.util.List;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeConfiguration;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeFactory;
import org.opendaylight.yangtools.yang.data.tree.api.TreeType;
import org.opendaylight.yangtools.yang.data.tree.impl.InMemoryDataTree;
import org.opendaylight.yangtools.yang.data.tree.impl.node.TreeNode;
import org.opendaylight.yangtools.yang.data.tree.impl.node.Version;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;

/**
 * A model that was parsed and is ready for use; immutable but for its {@linkplain #mark marks}.
 *
 * <p>Only the modules that the description implements have nodes and identities here; the others are there to import from.
 */
public final class LoadedModel {
    /** Found beside this class, whichever thread asks first. */
    private static final DataTreeFactory TREES = ServiceLoader.load(
                    DataTreeFactory.class, LoadedModel.class.getClassLoader())
            .findFirst()
            .orElseThrow();

    private final ModelDescription description;
    private final EffectiveModelContext schema;
    private final EffectiveModelContext treeSchema;
    private final List<ModuleInfo> modules;
    private final SchemaNode root;
    private final List<String> warnings;
    private final Set<LoadedModel> copies = Collections.newSetFromMap(new WeakHashMap<>());
    private volatile MarkedSecrets marks = MarkedSecrets.NONE;

    /** The answer of {@link #secretsOf} that was made last. */
    private volatile MarkedSecrets tried = MarkedSecrets.NONE;

    private LoadedModel(ModelDescription description, ParsedSchema parsed, Omissions omissions) {
        this.description = description;
        this.schema = parsed.schema();

        this.treeSchema = UncountedSchema.of(schema);
        var implemented = new ImplementedModules(parsed);
        this.modules = implemented.infos();
        var builder = new SchemaBuilder(
                parsed, implemented, plainNames(description, modules), omissions, description.isLenient());
        this.root = builder.build();
        this.warnings = Stream.of(
                        parsed.warnings(), builder.warnings().stream().sorted().toList(), omissions.warnings())
                .flatMap(List::stream)
                .toList();
    }

    private static PlainNames plainNames(ModelDescription description, List<ModuleInfo> implemented) {
        Set<String> names = implemented.stream().map(ModuleInfo::name).collect(Collectors.toSet());
        for (String preferred : description.preferredModules()) {
            if (!names.contains(preferred)) {
                throw new ModelLoadException(
                        "model " + description.id() + " prefers module '" + preferred
                                + "', which it does not implement",
                        null);
            }
        }
        return new PlainNames(description.preferredModules());
    }

    /**
     * Parses the model's YANG; takes seconds for a thousand modules.
     *
     * @throws ModelLoadException with one sentence naming file, line, statement and reason
     */
    public static LoadedModel load(ModelDescription description) {
        return load(description, LoadChecks.NEW);
    }

    /** As {@link #load(ModelDescription)}, with other checks. */
    public static LoadedModel load(ModelDescription description, LoadChecks checks) {
        var omissions = new Omissions();
        LoadedModel model = load(description, checks, omissions);
        ModelLoadException.refuseFaults(description, omissions);
        return model;
    }

    /** Loads what has no faults, and leaves it to the caller to refuse the model for the others. */
    public static LoadedModel load(ModelDescription description, LoadChecks checks, Omissions omissions) {
        return new LoadedModel(description, YangParsing.parse(completed(description), checks, omissions), omissions);
    }

    /** The schema nodes of a model that is known to load, without loading it. */
    public static long countNodes(ModelDescription description) {
        return SchemaParser.countNodes(completed(description));
    }

    private static ModelDescription completed(ModelDescription description) {
        return OwnExtensions.addTo(AnnotationSchema.prepare(IetfTypes.addTo(description)));
    }

    /** What the modules probably do not mean as it is read, and what was left out; one sentence each. */
    public List<String> warnings() {
        return warnings;
    }

    public ModelId id() {
        return description.id();
    }

    /** One line for people. */
    public String title() {
        return description.title();
    }

    /** What the model was loaded from. */
    public ModelDescription description() {
        return description;
    }

    /** The implemented modules, by name. */
    public List<ModuleInfo> modules() {
        return modules;
    }

    public SchemaNode root() {
        return root;
    }

    /** What these settings would mark. */
    public MarkedSecrets secretsOf(SecretPaths settings) {
        for (MarkedSecrets known : List.of(marks, tried)) {
            if (known.settings().equals(settings)) {
                return known;
            }
        }
        var found = new MarkedSecrets(settings, SecretFinder.leaves(root, settings));
        tried = found;
        return found;
    }

    /** What its settings call secret, also if no leaf matches that. */
    public SecretPaths secretPaths() {
        return marks.settings();
    }

    /** Makes these settings count for every tree of the model, past ones too. What stays secret is never unmarked meanwhile. */
    public synchronized void mark(SecretPaths settings) {
        MarkedSecrets next = secretsOf(settings);
        next.ways().forEach(node -> node.mark(next));
        Sets.difference(marks.ways(), next.ways()).forEach(node -> node.mark(null));
        if (!settings.equals(marks.settings())) {
            root.callPublic(settings.openIn(root));
        }
        marks = next;
        copies.forEach(copy -> copy.mark(settings));
    }

    /** Gives another load of the same YANG this model's marks, from now on. Returns it. */
    public synchronized LoadedModel shareMarks(LoadedModel copy) {
        copies.add(copy);
        copy.mark(marks.settings());
        return copy;
    }

    public EffectiveModelContext schema() {
        return schema;
    }

    /**
     * An empty tree for configuration.
     *
     * <p>It checks structure only. What yangtools could count and require besides is left to validation, which reports every
     * violation where yangtools stops at the first, and whose indexes make an edit cost the same in a long list.
     */
    public DataTree newTree() {
        return TREES.create(configuration(TreeType.CONFIGURATION), treeSchema);
    }

    /**
     * A tree for configuration that begins with the root of another one, whatever its size, and knows nothing of how it came about.
     *
     * <p>The library's factory would check every node again.
     */
    public DataTree newTree(NormalizedNode checkedRoot) {
        TreeNode first = TreeNode.of(checkedRoot, Version.initial(false));
        return new InMemoryDataTree(first, configuration(TreeType.CONFIGURATION), treeSchema);
    }

    /** An empty tree that holds state too. */
    public DataTree newOperationalTree() {
        return TREES.create(configuration(TreeType.OPERATIONAL), treeSchema);
    }

    private static DataTreeConfiguration configuration(TreeType type) {
        return DataTreeConfiguration.builder(type)
                .setMandatoryNodesValidation(false)
                .setUniqueIndexes(false)
                .build();
    }

    @Override
    public String toString() {
        return id().toString();
    }
}
