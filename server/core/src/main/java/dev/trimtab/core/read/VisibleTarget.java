package dev.trimtab.core.read;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Fingerprint;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.LeafConsumer;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Revision;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.ContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * One target at one moment with the eyes of one principal: what is hidden is not there. Immutable.
 *
 * @param visibility which nodes the principal sees
 */
public record VisibleTarget(TargetView view, Visibility visibility) {

    public VisibleTarget {
        visibility = visibility.in(view.model().root());
    }

    /** See {@link Visibility#withWriteOnly}. */
    public VisibleTarget withWriteOnly() {
        return new VisibleTarget(view, visibility.withWriteOnly());
    }

    /** See {@link Visibility#revealing}. */
    public VisibleTarget revealing() {
        return visibility.equals(Visibility.ALL) ? this : new VisibleTarget(view, visibility.revealing());
    }

    public LoadedModel model() {
        return view.model();
    }

    private Existence existence() {
        return view.snapshot().existence();
    }

    public Revision revision() {
        return view.snapshot().revision();
    }

    /**
     * Every visible node that {@code pattern} names, with its concrete path, in document order.
     *
     * @param pattern may have wildcards; a list without keys at its end is one match a list
     * @param defaults whether leaves that only have a default in use match too
     * @throws dev.trimtab.engine.failure.FailureException with {@code UnknownNode} when the model has no such node, or {@code
     *     Malformed}
     */
    public List<Match> find(Path pattern, Content content, boolean defaults) {
        if (isConcrete(pattern)) {
            return one(resolve(pattern), content, defaults).stream().toList();
        }
        return expand(view.snapshot().canonical(pattern), content, defaults);
    }

    /** The place that a client's path names, whichever way its keys are spelled. */
    public Instance resolve(Path path) {
        return PathResolver.resolve(model(), view.snapshot().canonical(path));
    }

    /** Whether the pattern names one node: no wildcard, and every list on the way has its keys. */
    private boolean isConcrete(Path pattern) {
        SchemaNode schema = model().root();
        int left = pattern.elements().size();
        for (PathElement element : pattern.elements()) {
            left--;
            if (element.hasWildcard()) {
                return false;
            }
            SchemaNode child = schema.child(element.name());
            if (child == null) {
                return true; // resolving it tells what is wrong with it
            }
            if ((left > 0 && element.keys().size() < child.keys().size())
                    || (!element.keys().isEmpty()
                            && element.keys().size() < child.keys().size())) {
                return false;
            }
            schema = child;
        }
        return true;
    }

    private List<Match> expand(Path pattern, Content content, boolean defaults) {
        NormalizedNode root = view.around(concrete(pattern), content);
        return PathResolver.expand(model(), pattern, root, defaults ? existence() : Existence.STORED, false).stream()
                .filter(match -> visibility.visible(match.instance().path()) && isThere(match, content))
                .toList();
    }

    /** The node above which a pattern leaves nothing open. */
    private YangInstanceIdentifier concrete(Path pattern) {
        Path way = Path.ROOT;
        for (PathElement element : pattern.elements()) {
            Path next = way.child(element);
            if (!isConcrete(next) || !PathResolver.exists(model(), next)) {
                break;
            }
            way = next;
        }
        return PathResolver.resolve(model(), way).id();
    }

    private Optional<Match> one(Instance instance, Content content, boolean defaults) {
        if (!visibility.visible(instance.path())) {
            return Optional.empty();
        }
        Optional<Match> stored = view.read(instance.id(), content).map(node -> new Match(instance, node));
        return stored.isPresent() || !defaults
                ? stored
                : expand(instance.path(), content, true).stream().findFirst();
    }

    /** A container without presence that nothing was written to is there if a default below it is in use. */
    private boolean isThere(Match match, Content content) {
        SchemaNode schema = match.instance().schema();
        boolean written = schema.kind() != SchemaNode.Kind.CONTAINER
                || schema.presence()
                || !((ContainerNode) match.node()).isEmpty();
        var inUse = new AtomicInteger();
        if (!written) {
            leaves(match, new JsonWriter.Options(false, true, content, 0), (_, _, _) -> inUse.incrementAndGet());
        }
        return written || inUse.get() > 0;
    }

    /**
     * The node at {@code path}.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound} when it is absent or hidden
     */
    public Match require(Path path, Content content) {
        return find(path, content, true).stream()
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound(path + " does not exist").asException());
    }

    /** A match as JSON, relative to its path. */
    public byte[] json(Match match, JsonWriter.Options options) {
        return JsonWriter.write(match.instance(), match.node(), annotated(options), visibilityOf(match), existence());
    }

    /**
     * A match as JSON, relative to its path, written while the tree is walked.
     *
     * @throws IOException if {@code out} takes no more; part of the text may have been written
     */
    public void json(Match match, JsonWriter.Options options, OutputStream out) throws IOException {
        JsonWriter.write(match.instance(), match.node(), out, annotated(options), visibilityOf(match), existence());
    }

    /** Stands for what was configured at a place, as far as it is visible; empty if that is much. */
    public OptionalLong configured(Instance at) {
        return Fingerprint.configured(
                at,
                view.read(at.id(), Content.CONFIG).orElse(null),
                annotations().orElse(null),
                visibility);
    }

    /** Stands for a match as {@link #json} writes it; empty if that is much. */
    public OptionalLong fingerprint(Match match, JsonWriter.Options options) {
        return Fingerprint.of(match.instance(), match.node(), annotated(options), visibilityOf(match), existence());
    }

    /** Most readers see all of what they ask for, and then no node of it has to be looked up in the rules. */
    private Visibility visibilityOf(Match match) {
        Instance at = match.instance();
        return !visibility.isUniform() && visibility.seesAllOf(at.path()) && !match.hasSecrets()
                ? Visibility.ALL
                : visibility;
    }

    /** The options with the annotations of this target's nodes, where they are wanted. */
    private JsonWriter.Options annotated(JsonWriter.Options options) {
        return options.annotations() ? annotations().map(options::below).orElse(options) : options;
    }

    private Optional<NormalizedNode> annotations() {
        return Annotations.below(model()).flatMap(list -> view.read(list, Content.CONFIG));
    }

    /** Every leaf of a match. */
    public void leaves(Match match, JsonWriter.Options options, LeafConsumer consumer) {
        Leaves.walk(match.instance(), match.node(), options, visibility, existence(), consumer);
    }

    /** Whether the right to read covers the whole target. Secrets may be hidden. */
    public boolean isWhole() {
        return visibility.withSecretEntries().seesAllOf(Path.ROOT);
    }

    /** Whether configured entries below a visible node are left out only because their keys are secret. */
    public boolean hasHiddenEntries(Instance at) {
        return at.schema().hasSecretLists()
                && visibility.visible(at.path())
                && view().snapshot().read(at.id()).stream()
                        .flatMap(node -> SecretLeaves.hiddenEntries(at, node, visibility).stream())
                        .anyMatch(entry -> visibility
                                .withSecretEntries()
                                .visible(entry.instance().path()));
    }
}
