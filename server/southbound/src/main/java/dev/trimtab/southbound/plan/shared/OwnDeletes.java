package dev.trimtab.southbound.plan.shared;

import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Advice;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.LeftBehind;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.StaleNodes;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.plan.nodes.Rules;
import dev.trimtab.southbound.state.StateReport;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;

/**
 * The deletes that take out of a backend what this server has set there.
 *
 * <p>A list entry goes as a whole if it is ours, or if nobody else has configured anything in it. Of any other entry only what is ours
 * goes, but for the mandatory leaves: a device would refuse the entry without them.
 */
public final class OwnDeletes {
    private final DeviceReads device;
    private final Basis basis;
    private final List<TargetSnapshot> from;
    private final TargetSnapshot intended;
    private final SharedLeafLists leafLists;
    /** The nodes that others had configured before we did, and their ancestors. */
    private final Set<Path> prior = new HashSet<>();

    private final List<Match> rests = new ArrayList<>();
    private final Set<Path> paths = new LinkedHashSet<>();
    private final Set<Path> takenFromOthers = new LinkedHashSet<>();

    /** Our mandatory leaves in the entries that stay. */
    private final List<Path> needed = new ArrayList<>();

    private final Map<Path, LeftBehind> leftBehind = new LinkedHashMap<>();

    /** @param from every configuration of which the backend may have something */
    OwnDeletes(
            DeviceReads device,
            Basis basis,
            List<TargetSnapshot> from,
            TargetSnapshot intended,
            SharedLeafLists leafLists,
            Set<NodeKey> released) {
        released.forEach(node -> Stream.iterate(node.path(), path -> !path.isRoot(), Path::parent)
                .forEach(prior::add));
        this.leafLists = leafLists;
        this.device = device;
        this.basis = basis;
        this.from = from;
        this.intended = intended;
    }

    List<Path> paths() {
        return paths.stream().map(this::withItsCase).distinct().toList();
    }

    /**
     * Returns the path to delete. A container in a case that another case replaces is deleted as a whole, since some devices refuse the
     * other case while the empty container exists.
     */
    private Path withItsCase(Path deleted) {
        if (deleted.isRoot() || !Nodes.isKnown(intended.model(), deleted)) {
            return deleted;
        }
        Path outermost = deleted;
        SchemaNode schema =
                PathResolver.logged(intended.model(), deleted).schema().parent();
        for (Path path = deleted.parent(); schema != null && schema.kind() == Kind.CONTAINER; path = path.parent()) {
            if (!schema.choices().isEmpty() && givesWay(path)) {
                outermost = path;
            }
            schema = schema.parent();
        }
        return outermost;
    }

    private boolean givesWay(Path container) {
        return Nodes.otherCases(intended.model(), PathResolver.logged(intended.model(), container)).stream()
                .map(Instance::path)
                .anyMatch(other -> !Nodes.at(intended, other).isEmpty()
                        || prior.stream().anyMatch(path -> Nodes.isWithin(path, other)));
    }

    /** Returns the values of others in the deleted leaf-lists among the {@link #paths}. They have to be written again. */
    List<Match> rests() {
        return List.copyOf(rests);
    }

    /** Returns the entries among the {@link #paths} in which others have values. */
    List<Path> takenFromOthers() {
        return List.copyOf(takenFromOthers);
    }

    /** The outermost nodes that stay, because others use them or the device does not show them. */
    Map<Path, LeftBehind> leftBehind() {
        return Collections.unmodifiableMap(leftBehind);
    }

    /**
     * Refuses to leave a part of a rule. A firewall rule that keeps its action and loses its match applies to everything.
     *
     * @param unwanted the nodes that are deleted with all that others have in them
     */
    void requireNoPartialRule(Set<Path> unwanted) throws BackendRefusedException, BackendUnavailableException {
        Set<Path> rules = new LinkedHashSet<>();
        for (Path leaf : needed) {
            Path rule = Nodes.entityAround(intended.model(), leaf)
                    .filter(Rules::isRule)
                    .map(Instance::path)
                    .orElse(null);
            if (rule != null
                    && !ChangedPaths.isWithin(rule, unwanted)
                    && !ChangedPaths.isWithin(rule, paths)
                    && paths.stream().anyMatch(deleted -> Nodes.isWithin(deleted, rule))
                    && mayHave(PathResolver.logged(intended.model(), rule))) {
                rules.add(rule);
            }
        }
        if (!rules.isEmpty()) {
            throw BackendRefusedException.advising(
                    "nothing is sent, since only a part of " + StateReport.listed(List.copyOf(rules))
                            + " could be deleted: the device has values of others there. Undo this change, import that with 'trimtab import "
                            + intended.target() + " --path', and delete it then",
                    Advice.UNDO);
        }
    }

    private boolean mayHave(Instance entry) throws BackendUnavailableException {
        try {
            return device.has(entry, intended);
        } catch (BackendRefusedException _) {
            return true;
        }
    }

    /** Adds what has to go at {@code place} before the intended configuration is merged into the backend's. */
    void add(Path place) throws BackendRefusedException, BackendUnavailableException {
        for (TargetSnapshot before : from) {
            for (Match node : StaleNodes.of(before, intended, place)) {
                if (Nodes.isKnown(intended.model(), node.instance().path())
                        || device.hasUnmodelled(node.instance().path())) {
                    add(before, node, null);
                }
            }
        }
    }

    /**
     * Returns why an entry that others use too is not deleted; empty if the device is known to lack it. An entry that the device does not
     * show may still exist.
     */
    private Optional<LeftBehind> whyItStays(Instance entry, TargetSnapshot before) throws BackendUnavailableException {
        try {
            if (device.has(entry, before)) {
                return Optional.of(LeftBehind.SHARED);
            }
            boolean hasArrived = basis.confirmed()
                    .filter(one -> !Nodes.at(one, entry.path()).isEmpty())
                    .isPresent();
            return basis.memory().hides(entry.path())
                            || device.isUnreadable(entry, before)
                            || (hasArrived && !device.showsSiblings(entry, before))
                    ? Optional.of(LeftBehind.NOT_SHOWN)
                    : Optional.empty();
        } catch (BackendRefusedException e) {
            return Optional.of(LeftBehind.SHARED);
        }
    }

    /** @param others whether somebody else uses a node; null where the backend was not asked yet */
    private void add(TargetSnapshot before, Match node, @Nullable Predicate<Path> others)
            throws BackendRefusedException, BackendUnavailableException {
        Instance at = node.instance();
        Path path = at.path();
        if (path.hasWildcard()) {
            return; // a key whose value is "*" would name every entry
        }
        if (Nodes.isWithin(path, device.attributed())) {
            // An undo could not bring the attribute back.
            if (!ChangedPaths.isWithin(path, leftBehind.keySet())) {
                leftBehind.put(path, LeftBehind.ATTRIBUTE);
            }
            return;
        }
        if (Nodes.isValue(at.schema())) {
            boolean isNeeded = others != null && Nodes.isNeededByParent(at.schema());
            boolean isTheirs = prior.contains(path) && !(node.node() instanceof LeafSetNode<?>);
            if (isNeeded && !isTheirs && !at.schema().isKey() && !Nodes.repeatsKey(node)) {
                needed.add(path);
            }
            if (!isNeeded
                    && !isTheirs
                    && !at.schema().isKey()
                    && !Nodes.repeatsKey(node)
                    && !leafLists.isInPlace(path)
                    && paths.add(path)
                    && mayLoseValuesOfOthers(node, others)) {
                leafLists.rest(at, before.model()).ifPresent(rest -> rests.add(new Match(at, rest)));
            }
            return;
        }
        Predicate<Path> used = others;
        if (Nodes.isEntity(at)) {
            used = usedByOthers(at, before, others);
            if (!used.test(path) || isOursInHiddenEntry(before, at)) {
                paths.add(path);
                return;
            }
            LeftBehind why =
                    prior.contains(path) ? null : whyItStays(at, before).orElse(null);
            Removal removal = why == LeftBehind.SHARED ? basis.removals().apply(path) : Removal.OF_OUR_VALUES;
            if (removal == Removal.WHOLE && !device.hasFailed()) {
                paths.add(path);
                takenFromOthers.add(path);
                return;
            }
            if (others == null && why != null) {
                leftBehind.put(path, removal == Removal.IN_VAIN ? LeftBehind.OF_OTHERS : why);
            }
        }
        for (Match child : Nodes.below(before, at)) {
            add(before, child, used);
        }
    }

    /**
     * Returns the test whether others use a node. An unread undo deletes an entry whole, since its change has created that entry.
     *
     * @param around the answer for an outer entry; null if there is none
     */
    private Predicate<Path> usedByOthers(Instance entry, TargetSnapshot before, @Nullable Predicate<Path> around)
            throws BackendUnavailableException {
        if (basis.options().isUnreadUndo()) {
            return prior::contains;
        }
        return around != null
                ? around
                : ForeignConfig.in(entry, before, from, device, basis.memory()).or(prior::contains);
    }

    /**
     * Whether to delete a node in an entry that the device hides. Our values are deleted there. Mandatory ones, such as a user's SSH key,
     * can only go with the inner entry that has them.
     */
    private boolean isOursInHiddenEntry(TargetSnapshot before, Instance inner) {
        return !prior.contains(inner.path())
                && Stream.iterate(inner.path().parent(), path -> !path.isRoot(), Path::parent)
                        .anyMatch(path -> leftBehind.get(path) == LeftBehind.NOT_SHOWN)
                && Nodes.below(before, inner).stream()
                        .map(child -> child.instance().schema())
                        .anyMatch(schema -> schema.mandatory() && !schema.isKey());
    }

    private boolean mayLoseValuesOfOthers(Match node, @Nullable Predicate<Path> others) {
        Path path = node.instance().path();
        return node.node() instanceof LeafSetNode<?>
                && Nodes.at(intended, path).isEmpty()
                && (others == null || others.test(path));
    }
}
