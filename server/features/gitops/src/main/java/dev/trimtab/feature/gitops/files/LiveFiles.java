package dev.trimtab.feature.gitops.files;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.WithoutRendered;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathExpansion;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.SecretLeaves;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * What the files of a target would hold for its configuration in the server, as far as it is visible. Secrets are not sealed.
 *
 * @param claims what only they own is left out
 */
public record LiveFiles(VisibleTarget visible, Claims claims) {
    private static final JsonWriter.Options STORED =
            new JsonWriter.Options(false, false, Content.CONFIG, 0).withAnnotations();

    public LiveFiles {
        visible = visible.withWriteOnly();
    }

    /** All of a configuration with the output of services, for the server itself. */
    public static LiveFiles of(TargetSnapshot snapshot) {
        return new LiveFiles(new VisibleTarget(TargetView.of(snapshot), Visibility.ALL), Claims.NONE);
    }

    /** Charges the request for the files of these targets, which it is about to make. */
    public static void reserveMemory(List<VisibleTarget> targets) {
        WorkingMemory.current()
                .need(WorkingMemory.COPIES
                        * targets.stream()
                                .mapToLong(one -> one.view().snapshot().bytes())
                                .sum());
    }

    public TargetId target() {
        return visible.view().snapshot().target();
    }

    public SchemaNode root() {
        return visible.model().root();
    }

    /** The top of each file, by its name. */
    public SortedMap<String, Path> files() {
        SortedMap<String, Path> files = new TreeMap<>(Map.of(Layout.REST, Path.ROOT));
        Layout.lists(root()).forEach(list -> {
            if (visible.view()
                            .snapshot()
                            .read(PathResolver.resolve(visible.model(), list.path())
                                    .id())
                            .orElse(null)
                    instanceof MapNode entries) {
                for (MapEntryNode entry : entries.body()) {
                    Path path = list.path().parent().child(PathExpansion.element(list, entry.name()));
                    if (visible.visibility().visible(path) && isOfPeople(path, entry)) {
                        files.put(Layout.file(root(), path), path);
                    }
                }
            }
        });
        return files;
    }

    private boolean isOfPeople(Path path, MapEntryNode entry) {
        return !isRenderedOnly(path)
                || new WithoutRendered(claims)
                        .of(PathResolver.logged(visible.model(), path), entry)
                        .isPresent();
    }

    /** Whether services own a leaf, an entry or a presence container, perhaps together with people. */
    public boolean isClaimed(Path node) {
        return !claims.isEmpty() && claims.winner(NodeKey.of(node)) != null;
    }

    public boolean isRenderedOnly(Path node) {
        return !claims.isEmpty() && claims.isRenderedOnly(NodeKey.of(node));
    }

    /** Whether nothing is configured. */
    public boolean isEmpty() {
        return files().size() == 1 && Objects.requireNonNull(read(Path.ROOT)).isEmpty();
    }

    /** Whether the reader may not see something that the model allows at or below a path. It says nothing of what is configured. */
    public boolean hides(Path path) {
        return hides(visible.visibility(), path);
    }

    /** As {@link #hides}, but for entries whose keys are secret. Files have placeholders for those. */
    public boolean hidesValues(Path path) {
        return hides(visible.visibility().withSecretEntries(), path);
    }

    private boolean hides(Visibility visibility, Path path) {
        return root().descendant(path)
                .map(schema -> hides(visibility, schema, path))
                .orElseGet(() -> !visibility.seesAllOf(path));
    }

    private static boolean hides(Visibility visibility, SchemaNode schema, Path path) {
        return !visibility.seesAllOf(path)
                && (Values.isLeaf(schema)
                        || !visibility.visible(path)
                        || schema.children().stream()
                                .filter(child -> child.config() && !child.name().startsWith("@"))
                                .anyMatch(child -> hides(visibility, child, path.child(Values.name(child)))));
    }

    /** Whether the reader would see a node if it were there. A masked secret is shown without its annotations. */
    public boolean wouldShow(Path path) {
        Visibility visibility = visible.visibility();
        return visibility.visible(path) && (!isSecret(path.parent()) || visibility.reveals(path.parent()));
    }

    /** The entries that the reader does not see because their keys are secret. */
    public List<Path> hiddenEntries() {
        return SecretLeaves.hiddenEntries(
                        Instance.root(visible.model()),
                        visible.view().snapshot().root(),
                        visible.visibility())
                .stream()
                .map(entry -> entry.instance().path())
                .filter(entry -> !isRenderedOnly(entry))
                .toList();
    }

    /** Whether a path names a leaf whose value is secret. */
    private boolean isSecret(Path path) {
        return root().descendant(path)
                .filter(schema -> Values.isLeaf(schema) && schema.isSecret() && !schema.isKey())
                .isPresent();
    }

    /** Whether a leaf is secret on one side of a merge. */
    public boolean isSecret(Merge.Place place) {
        return root().descendant(place.path())
                .filter(schema -> Values.isLeaf(schema) && !schema.isKey())
                .filter(schema ->
                        isSecret(schema, place.path(), place.ours()) || isSecret(schema, place.path(), place.theirs()))
                .isPresent();
    }

    /** Whether a leaf is secret with this value. A reader who may not see that value has the mask. */
    static boolean isSecret(SchemaNode leaf, Path path, @Nullable JsonNode value) {
        return leaf.isSecret() || (value != null && (Merge.isMask(value) || HeldSecrets.inLeaf(leaf, path, value)));
    }

    /** The content of the file with this top; null if there is no such entry. */
    public @Nullable ObjectNode read(Path top) {
        Instance at;
        try {
            at = PathResolver.logged(visible.model(), top);
        } catch (FailureException _) {
            return null; // a key that is no value of its type
        }
        NormalizedNode node = visible.view()
                .snapshot()
                .read(at.id())
                .flatMap(all -> new WithoutRendered(claims).of(at, all))
                .orElse(null);
        if (node == null || (!top.isRoot() && !visible.visibility().visible(top))) {
            return top.isRoot() ? Values.object() : null;
        }
        VisibleTarget seen = top.isRoot() ? new VisibleTarget(visible.view(), withoutEntries()) : visible;
        return Values.members(at.schema(), Values.parse(seen.json(new Match(at, node), STORED)));
    }

    private Visibility withoutEntries() {
        return new Visibility() {
            @Override
            public boolean visible(Path path) {
                return root().descendant(path).filter(Layout::isSplit).isEmpty()
                        && visible.visibility().visible(path);
            }

            @Override
            public boolean reveals(Path leaf) {
                return visible.visibility().reveals(leaf);
            }
        };
    }
}
