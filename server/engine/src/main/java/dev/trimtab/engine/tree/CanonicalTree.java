package dev.trimtab.engine.tree;

import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.CanonicalWalk.Spelling;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * A stored configuration with canonical values. A spelling that would collide with another one is kept in the whole configuration, so
 * that references to it still hold. Not thread-safe. Source: docs/adr/0039.
 */
public final class CanonicalTree {
    private final Instance at;
    private final NormalizedNode stored;
    private final Set<Object> keptSpellings = new HashSet<>();
    private final List<Path> kept = new ArrayList<>();
    private NormalizedNode root;
    private List<Spelling> changes = List.of();

    private CanonicalTree(LoadedModel model, NormalizedNode stored) {
        this.at = Instance.root(model);
        this.stored = stored;
        this.root = stored;
    }

    /** Converts the configuration whose root is {@code stored}. */
    public static CanonicalTree of(LoadedModel model, NormalizedNode stored) {
        var tree = new CanonicalTree(model, stored);
        tree.convert();
        return tree;
    }

    private void convert() {
        CanonicalWalk walk;
        do {
            walk = new CanonicalWalk(at.schema(), null, keptSpellings, false);
            root = walk.of(at, stored);
            changes = walk.changes();
        } while (keep(walk.collisions()));
    }

    private boolean keep(List<Spelling> spellings) {
        boolean added = false;
        for (Spelling spelling : spellings) {
            added |= keptSpellings.add(spelling.written());
        }
        if (added) {
            spellings.forEach(spelling -> kept.add(spelling.path()));
        }
        return added;
    }

    /**
     * Keeps the spellings at and below places where canonical values break a constraint, such as {@code unique}, and all other
     * spellings of the same values.
     *
     * @return false if nothing changes at these places
     */
    public boolean keepAt(List<Path> places) {
        Set<Object> values = changes.stream()
                .filter(change -> places.stream().anyMatch(place -> place.contains(change.path())))
                .map(Spelling::canonical)
                .collect(Collectors.toSet());
        List<Spelling> spellings = changes.stream()
                .filter(change -> values.contains(change.canonical()))
                .toList();
        if (!keep(spellings)) {
            return false;
        }
        convert();
        return true;
    }

    public NormalizedNode root() {
        return root;
    }

    /** How many values differ from the stored ones. */
    public int changed() {
        return changes.size();
    }

    /** The leaves, leaf-lists and keys that could not be made canonical. */
    public List<Path> kept() {
        return kept.stream().distinct().toList();
    }
}
