package dev.trimtab.engine.tree;

import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.Fingerprint;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.HeldSecrets;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathExpansion;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerChild;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Finds the secret leaves and leaf-lists in a value. */
public final class SecretLeaves {
    private SecretLeaves() {}

    /** Those in {@code node}, which stands or is written at {@code at}: by the model, or by their values. */
    public static List<Match> in(Instance at, NormalizedNode node) {
        return HeldSecrets.in(at, node) ? matching(at, node, Match::isSecret) : byModel(at, node);
    }

    /** Those that the model calls secret. Looks only where it has some. */
    public static List<Match> byModel(Instance at, NormalizedNode node) {
        List<Match> found = new ArrayList<>();
        if (at.schema().hasSecrets()) {
            look(
                    at,
                    node,
                    SchemaNode::hasSecrets,
                    one -> isValue(one) && one.instance().schema().isSecret(),
                    found);
        }
        return found;
    }

    /** Whether a node's JSON has a leaf that is secret by its value. JSON that does not fit the model has one if it may. */
    public static boolean areHeldIn(LoadedModel model, Instance at, @Nullable String json) {
        if (json == null || !HeldSecrets.mayBeIn(at.schema(), json)) {
            return false;
        }
        try {
            Decoded decoded = JsonReader.read(model, at, json.getBytes(StandardCharsets.UTF_8), false, Content.ALL);
            return decoded.node() == null || !decoded.violations().isEmpty() || HeldSecrets.in(at, decoded.node());
        } catch (FailureException _) {
            return true;
        }
    }

    /** The outermost entries in {@code node} whose keys are secrets that a reader may not see. */
    public static List<Match> hiddenEntries(Instance at, NormalizedNode node, Visibility reader) {
        List<Match> found = new ArrayList<>();
        if (at.schema().hasSecretLists()) {
            look(
                    at,
                    node,
                    SchemaNode::hasSecretLists,
                    one -> one.node() instanceof MapEntryNode
                            && !SecretKeys.isRevealed(
                                    one.instance().schema(), one.instance().path(), reader::reveals),
                    found);
        }
        return found;
    }

    /** The leaves in {@code node} that the model's settings mark, keys too. */
    public static List<Match> marked(Instance at, NormalizedNode node) {
        List<Match> found = new ArrayList<>();
        if (at.schema().hasMarks()) {
            look(at, node, SchemaNode::hasMarks, one -> one.instance().schema().isMarked(), found);
        }
        return found;
    }

    /** The leaves and leaf-lists in {@code node} that pass a test, secret or not. */
    public static List<Match> matching(Instance at, NormalizedNode node, Predicate<Match> wanted) {
        List<Match> found = new ArrayList<>();
        look(at, node, _ -> true, one -> isValue(one) && wanted.test(one), found);
        return found;
    }

    private static boolean isValue(Match one) {
        return !(one.node() instanceof MapNode || one.node() instanceof DataContainerNode);
    }

    /**
     * A {@link Fingerprint} of each secret that a reader sees only as a mask, by its path. It would confirm a guess: never show it.
     *
     * @param node null if nothing is there
     */
    public static SortedMap<String, Long> masked(Instance at, @Nullable NormalizedNode node, Visibility reader) {
        SortedMap<String, Long> fingerprints = new TreeMap<>();
        for (Match secret : node == null ? List.<Match>of() : in(at, node)) {
            Path path = secret.instance().path();
            if (reader.visible(path) && !reader.reveals(path)) {
                OptionalLong fingerprint =
                        Fingerprint.configured(secret.instance(), secret.node(), null, Visibility.ALL);
                fingerprints.put(path.toString(), fingerprint.orElse(0));
            }
        }
        return fingerprints;
    }

    private static void look(
            Instance at,
            NormalizedNode node,
            Predicate<SchemaNode> enters,
            Predicate<Match> wanted,
            List<Match> found) {
        var here = new Match(at, node);
        if (wanted.test(here)) {
            found.add(here);
            return;
        }
        SchemaNode schema = at.schema();
        switch (node) {
            case MapNode list -> {
                for (MapEntryNode entry : list.body()) {
                    Path place = at.path().parent().child(PathExpansion.element(schema, entry.name()));
                    look(new Instance(place, schema, at.id().node(entry.name())), entry, enters, wanted, found);
                }
            }
            case DataContainerNode container -> {
                for (DataContainerChild child : container.body()) {
                    SchemaNode below = child instanceof ChoiceNode
                            ? schema
                            : schema.child(child.name().getNodeType());
                    if (below != null && enters.test(below)) {
                        Path place = child instanceof ChoiceNode
                                ? at.path()
                                : at.path().child(PathResolver.pathName(below));
                        look(new Instance(place, below, at.id().node(child.name())), child, enters, wanted, found);
                    }
                }
            }
            default -> {
                // nothing is below it
            }
        }
    }
}
