package dev.trimtab.engine.schema;

import dev.trimtab.engine.type.LeafType;
import dev.trimtab.engine.type.Listing;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifier;
import org.opendaylight.yangtools.yang.model.api.AnyxmlSchemaNode;
import org.opendaylight.yangtools.yang.model.api.DataSchemaNode;
import org.opendaylight.yangtools.yang.model.api.InputSchemaNode;
import org.opendaylight.yangtools.yang.model.api.OutputSchemaNode;

/**
 * One data node of a model's schema, as paths and JSON see it: choices and cases are looked through.
 *
 * <p>A model has one tree of these, built when it is loaded. Only the {@linkplain #marks marks} change after that. Every lookup costs the same however
 * large the model is.
 */
public final class SchemaNode {
    public enum Kind {
        ROOT,
        CONTAINER,
        LIST,
        LEAF,
        LEAF_LIST,
        /** {@code anydata} and {@code anyxml}: content without a schema. */
        ANYDATA
    }

    /** How many objects and arrays may stand around each other in JSON. */
    public static final int JSON_LEVELS_MAX = 200;

    /** Leaves half of that to content without a schema. */
    private static final int LEVELS_MAX = JSON_LEVELS_MAX / 2;

    private final SchemaFacts facts;
    private final @Nullable SchemaNode parent;
    private final NodeIdentifier id;
    private final Path path;
    private final String qualifiedName;
    private final int level;
    private List<SchemaNode> children = List.of();
    private List<SchemaNode> keyNodes = List.of();
    private Map<String, SchemaNode> byName = Map.of();
    private Map<QName, SchemaNode> byQName = Map.of();
    private boolean defaultsBelow;
    private boolean stateBelow;
    private boolean mergesInParts;
    private boolean secretsBelow;
    private boolean writeOnlyBelow;
    private boolean readableSecretsBelow;
    private boolean contentBelow;
    private boolean canonicalFormsBelow;
    private boolean spellingsBelow;
    private boolean key;

    /** Null unless a marked leaf is here or below. */
    private volatile @Nullable MarkedSecrets marks;

    private volatile boolean calledPublic;

    private int index;
    private List<SchemaNode> annotations = List.of();
    private List<SchemaAction> actions = List.of();

    SchemaNode(SchemaFacts facts, @Nullable SchemaNode parent, String pathName) {
        this.facts = facts;
        this.parent = parent;
        this.id = NodeIdentifier.create(facts.qname());
        this.qualifiedName = facts.module().isEmpty() ? facts.name() : facts.module() + ":" + facts.name();
        this.path = parent == null ? Path.ROOT : parent.path.child(new PathElement(pathName));
        this.level = parent == null ? 0 : parent.level + (parent.kind() == Kind.LIST ? 2 : 1);
        if (level > LEVELS_MAX) {
            throw new ModelLoadException(
                    "node " + path + " of module " + facts.module() + " stands more than " + LEVELS_MAX
                            + " levels deep, a list counted twice",
                    null);
        }
    }

    /** Ends the construction of a node; afterwards it does not change. */
    void adopt(SchemaChildren found) {
        children = found.inOrder();
        byName = found.byName();
        byQName = found.byQName();
        keyNodes = keys().stream().map(found::own).toList();
        keyNodes.forEach(child -> child.key = true);
        for (int i = 0; i < children.size(); i++) {
            children.get(i).index = i;
        }
        // What the system has not reported has no value: a default of it would only be guessed.
        defaultsBelow = config() && (!defaults().isEmpty() || children.stream().anyMatch(SchemaNode::passesDefaultsUp));
        stateBelow = !config() || children.stream().anyMatch(child -> child.stateBelow);
        secretsBelow = isSecret() || children.stream().anyMatch(child -> child.secretsBelow);
        boolean isWriteOnly = isSecret() && facts.effective() != null && SecretMark.isWriteOnly(facts.effective());
        writeOnlyBelow = isWriteOnly || children.stream().anyMatch(child -> child.writeOnlyBelow);
        readableSecretsBelow =
                (isSecret() && !isWriteOnly) || children.stream().anyMatch(child -> child.readableSecretsBelow);
        contentBelow = HeldSecrets.hasContent(this) || children.stream().anyMatch(SchemaNode::hasContent);
        canonicalFormsBelow = children.stream().anyMatch(SchemaNode::hasCanonicalForms);
        spellingsBelow = children.stream().anyMatch(SchemaNode::hasSpellings);
        mergesInParts = kind() == Kind.LEAF_LIST
                || (kind() == Kind.LIST && orderedByUser() && !keys().isEmpty())
                || children.stream()
                        .anyMatch(
                                child -> child.mergesInParts || !child.choices().isEmpty());
    }

    /** Gives the root the container of its annotations and the list of all others; part of its construction. */
    void annotate(SchemaNode own, SchemaNode below) {
        annotations = List.of(own, below);
        canonicalFormsBelow = true;
        own.index = children.size();
        below.index = own.index + 1;
    }

    /** Part of its construction. */
    void offer(List<SchemaAction> found) {
        actions = List.copyOf(found);
    }

    /** Its actions; of a list those of each entry, and of the root the RPCs. */
    public List<SchemaAction> actions() {
        return actions;
    }

    /** The action of a plain or module-qualified name. */
    public Optional<SchemaAction> action(String name) {
        return actions.stream()
                .filter(action -> action.name().equals(name)
                        || action.input().qualifiedName.equals(name))
                .findFirst();
    }

    /** Whether it is the input or the output of an action. */
    public boolean isParameters() {
        return facts.effective() instanceof InputSchemaNode || facts.effective() instanceof OutputSchemaNode;
    }

    private boolean passesDefaultsUp() {
        return defaultsBelow && kind() != Kind.LIST && !presence();
    }

    /** The node's own name, without a module; empty for the root. */
    public String name() {
        return facts.name();
    }

    /** Name of the module that defines the node; empty for the root and the container of its annotations. */
    public String module() {
        return facts.module();
    }

    /** {@code module:name}. */
    public String qualifiedName() {
        return qualifiedName;
    }

    public Kind kind() {
        return facts.kind();
    }

    /** The data node above, choices and cases looked through; null for the root. */
    public @Nullable SchemaNode parent() {
        return parent;
    }

    /** The root of the tree that the node is in. */
    public SchemaNode root() {
        SchemaNode top = this;
        for (SchemaNode above = parent; above != null; above = above.parent) {
            top = above;
        }
        return top;
    }

    /** Whether clients may write it; false for state. */
    public boolean config() {
        return facts.config();
    }

    /** Whether it is a container whose existence alone means something. */
    public boolean presence() {
        return facts.presence();
    }

    /** The node's own {@code mandatory} statement; min-elements of lists are with {@link #effective()}. */
    public boolean mandatory() {
        return facts.mandatory();
    }

    public boolean orderedByUser() {
        return facts.orderedByUser();
    }

    /** Names of a list's key leaves in the order of the schema; empty for a state list without keys and for all other nodes. */
    public List<String> keys() {
        return facts.keys();
    }

    /** Whether the node is a key leaf of the list above it. */
    public boolean isKey() {
        return key;
    }

    /** All children but the annotations of the root. */
    public List<SchemaNode> children() {
        return children;
    }

    /**
     * The child of a plain or module-qualified name.
     *
     * @return null if there is none, or if the plain name is {@link #ambiguity ambiguous}
     */
    public @Nullable SchemaNode child(String name) {
        SchemaNode child = byName.get(name);
        if (child == null) {
            for (SchemaNode place : annotations) {
                if (place.name().equals(name)) {
                    return place;
                }
            }
        }
        return child;
    }

    /** The node at a path below this one, whatever its keys; empty if there is none. */
    public Optional<SchemaNode> descendant(Path path) {
        SchemaNode node = this;
        for (PathElement element : path.elements()) {
            node = node == null ? null : node.child(element.name());
        }
        return Optional.ofNullable(node);
    }

    /**
     * Why {@link #child(String)} finds nothing although there are nodes of the name: several modules have one. Empty in every other
     * case.
     */
    public Optional<String> ambiguity(String name) {
        List<String> candidates = children.stream()
                .filter(child -> child.name().equals(name))
                .map(SchemaNode::qualifiedName)
                .toList();
        return candidates.size() < 2 || child(name) != null
                ? Optional.empty()
                : Optional.of("'" + name + "' is ambiguous: it may be any of " + Listing.of(candidates)
                        + "; write the name with its module, or let the model prefer one of the modules");
    }

    /** The child of yangtools' name, in whichever choice it lies. */
    public @Nullable SchemaNode child(QName name) {
        SchemaNode child = byQName.get(name);
        if (child == null) {
            for (SchemaNode place : annotations) {
                if (place.qname().equals(name)) {
                    return place;
                }
            }
        }
        return child;
    }

    /** The container of the root's annotations; null for other nodes and where the model defines none. */
    public @Nullable SchemaNode annotations() {
        return annotations.isEmpty() ? null : annotations.getFirst();
    }

    /** The root's list of the annotations of all other nodes; null for other nodes and where the model defines none. */
    public @Nullable SchemaNode annotated() {
        return annotations.isEmpty() ? null : annotations.getLast();
    }

    /** Whether JSON has the annotations beside the node, and not in its object: RFC 7952 section 5.2. */
    public boolean hasSiblingAnnotations() {
        return switch (kind()) {
            case LEAF, LEAF_LIST -> true;
            case ANYDATA -> effective() instanceof AnyxmlSchemaNode;
            case ROOT, CONTAINER, LIST -> false;
        };
    }

    /** Path from the root without keys; a name is qualified only where the plain one would not find the node. */
    public Path path() {
        return path;
    }

    /**
     * Type of a leaf or leaf-list.
     *
     * @throws IllegalStateException for other nodes
     */
    public LeafType type() {
        LeafType type = facts.type();
        if (type == null) {
            throw new IllegalStateException(path + " is no leaf and has no type");
        }
        return type;
    }

    /** Canonical default of a leaf, or defaults of a leaf-list, also those of its typedef; empty if there is none. */
    public List<String> defaults() {
        return facts.defaults();
    }

    /** The values of {@link #defaults()} as they stand in a tree. */
    List<Object> defaultValues() {
        return facts.defaultValues();
    }

    public String description() {
        return facts.description();
    }

    /**
     * The node in yangtools' schema, for its constraints.
     *
     * @throws IllegalStateException for the root, which has none
     */
    public DataSchemaNode effective() {
        DataSchemaNode effective = facts.effective();
        if (effective == null) {
            throw new IllegalStateException("the root has no schema statement");
        }
        return effective;
    }

    public QName qname() {
        return facts.qname();
    }

    /** The choices between {@link #parent()} and this node, outermost first. */
    public List<ChoiceStep> choices() {
        return facts.choices();
    }

    /** The node as yangtools' paths name it; a list as a whole, not an entry. */
    public NodeIdentifier id() {
        return id;
    }

    /** The nodes of {@link #keys()}. */
    public List<SchemaNode> keyNodes() {
        return keyNodes;
    }

    /** How many objects and arrays of JSON stand around the node's value, counted from the root; of a list around its array. */
    public int level() {
        return level;
    }

    /** Position among the siblings. */
    public int index() {
        return index;
    }

    /** Whether a default can be in use here or below without any data: not inside lists and presence containers, and not of state. */
    public boolean hasDefaultsBelow() {
        return defaultsBelow;
    }

    /** Whether this node or one below it is state. */
    public boolean hasStateBelow() {
        return stateBelow;
    }

    /** Whether its value, or that of every leaf below it but the keys, is for those who may read secrets. */
    public boolean isSecret() {
        return facts.secret() || (!key && isMarked());
    }

    /** Whether the YANG says so. Delivery asks this, since the model's settings change only who sees a value. */
    public boolean isSecretInYang() {
        return facts.secret();
    }

    /** Whether this node or one below it {@link #isSecretInYang}. */
    public boolean hasSecretsInYang() {
        return secretsBelow;
    }

    /** Whether it is a leaf that {@linkplain HeldSecrets can hold a secret}: one that takes text or bytes, and is no key. */
    public boolean canHoldSecret() {
        return !key && (kind() == Kind.ANYDATA || SecretFinder.isText(this));
    }

    /** Whether it is a leaf that the model's settings make secret. It may be a key. */
    public boolean isMarked() {
        return hasMarks() && marks().leaves().contains(this);
    }

    /** Whether this node or one below it {@link #isMarked}. */
    public boolean hasMarks() {
        return marks != null;
    }

    /** Whether it is a list with a marked key. Paths have the keys, so its entries are hidden as a whole. */
    public boolean isSecretList() {
        return hasMarks() && marks().lists().contains(this);
    }

    /** Whether this node or one below it {@link #isSecretList}. */
    public boolean hasSecretLists() {
        return hasMarks() && !key && marks().leadsToKey(this);
    }

    /** Whether a node above it {@link #isSecretList}. */
    public boolean isInSecretList() {
        return parent != null && (parent.isSecretList() || parent.isInSecretList());
    }

    /** Of the root: what the model's settings make secret now. */
    public MarkedSecrets marks() {
        return Objects.requireNonNullElse(marks, MarkedSecrets.NONE);
    }

    void mark(@Nullable MarkedSecrets all) {
        marks = all;
    }

    /** Notes the nodes at and below which no value is taken for a secret. */
    void callPublic(Set<SchemaNode> open) {
        calledPublic = open.contains(this) || (parent != null && parent.calledPublic);
        children.forEach(child -> child.callPublic(open));
    }

    /** Whether the model's settings exempt it, or a node above it, from the defaults. */
    boolean isCalledPublic() {
        return calledPublic;
    }

    /** Whether this node or one below it {@linkplain HeldSecrets#hasContent has content}. */
    public boolean hasContent() {
        return contentBelow;
    }

    /** Whether this node or one below it is a secret that no right reveals. */
    public boolean hasWriteOnly() {
        return writeOnlyBelow;
    }

    /** Whether this node or one below it is a secret that is not write-only. */
    public boolean hasReadableSecrets() {
        return readableSecretsBelow || hasMarks();
    }

    /** Whether the model calls this node or one below it secret. Any other text may be {@linkplain HeldSecrets secret by its value}. */
    public boolean hasSecrets() {
        return secretsBelow || hasMarks();
    }

    /** Whether this node or one below it is configuration of a type that {@link LeafType#hasCanonicalForm has a canonical form}. */
    public boolean hasCanonicalForms() {
        return (kind() == Kind.LEAF || kind() == Kind.LEAF_LIST)
                ? config() && type().hasCanonicalForm()
                : canonicalFormsBelow;
    }

    /** Whether this node or one below it is configuration of a type that {@link LeafType#hasSpellings has spellings}. */
    public boolean hasSpellings() {
        return (kind() == Kind.LEAF || kind() == Kind.LEAF_LIST) ? config() && type().hasSpellings() : spellingsBelow;
    }

    /** Whether it repeats a key of its entry: OpenConfig's keys refer to a leaf of the same name below. */
    public boolean repeatsKey() {
        SchemaNode list = parent;
        while (list != null && list.kind() != Kind.LIST) {
            list = list.parent;
        }
        return list != null
                && list.keyNodes.stream()
                        .anyMatch(one -> one.name().equals(name()) && one.type().base() == LeafType.Base.LEAFREF);
    }

    /** Whether merging this node needs more than yangtools' merge: it holds a leaf-list or a choice. */
    public boolean mergesInParts() {
        return mergesInParts;
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
