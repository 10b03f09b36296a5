package dev.trimtab.southbound.drift;

import dev.trimtab.core.command.Operation;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.DeviceOrder;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.Observed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The differences between a backend and its configuration.
 *
 * @param checked when the two were compared
 * @param edits what would lead the backend back, at most {@value #EDITS_MAX}
 * @param count how many differences there are, listed or not
 * @param unfit differences at an adapter's systems that the model cannot hold: they are shown, and never adopted
 * @param leftovers the paths of the edits that are never adopted: what a late Set has left, and the masks and hashes of passwords
 * @param additions what others have added inside our entries and ordered lists, where that is no drift; at most {@value #EDITS_MAX}
 * @param unknown the nodes that the device does not show, or whose values cannot be read; at most {@value #EDITS_MAX}
 * @param orders the device's entries of each ordered list that one of the edits is about
 * @param hasLostMost whether the backend lacks most of its configuration, as after a reset
 */
public record Drift(
        Instant checked,
        List<Edit> edits,
        int count,
        List<Edit> unfit,
        Set<Path> leftovers,
        List<Edit> additions,
        List<Path> unknown,
        Map<Path, List<Path>> orders,
        boolean hasLostMost) {
    static final int EDITS_MAX = 1000;
    public static final String NOT_ADOPTABLE =
            "the backend does not give what differs in the terms of the model, so it cannot be adopted. To keep what the backend has, make the same change in the configuration, or import it if the adapter can. To give the backend the configuration, run 'trimtab drift' with --correct";

    public Drift {
        edits = List.copyOf(edits);
        unfit = List.copyOf(unfit);
        leftovers = Set.copyOf(leftovers);
        additions = List.copyOf(additions);
        unknown = List.copyOf(unknown);
        orders = Map.copyOf(orders);
    }

    /** The result of a comparison, with the differences that count. */
    public static Drift of(Observed.Compared compared, Instant now, Predicate<Edit> counts) {
        List<Edit> edits = compared.edits().stream().filter(counts).toList();
        List<Edit> some = edits.subList(0, Math.min(edits.size(), EDITS_MAX));
        return new Drift(
                now,
                some,
                edits.size() + compared.unfit().size(),
                compared.unfit().stream().limit(EDITS_MAX - some.size()).toList(),
                compared.leftovers(),
                compared.additions().stream().limit(EDITS_MAX).toList(),
                compared.unknown().stream().limit(EDITS_MAX).toList(),
                compared.orders(),
                compared.hasLostMost());
    }

    /** Returns this drift without the differences in some places. */
    Drift without(List<Path> places) {
        List<Edit> rest = edits.stream()
                .filter(edit -> !Nodes.isWithin(edit.path(), Set.copyOf(places)))
                .toList();
        return new Drift(
                checked,
                rest,
                count - edits.size() + rest.size(),
                unfit,
                leftovers,
                additions,
                unknown,
                orders,
                hasLostMost);
    }

    /** Drift that can all be adopted. */
    public Drift(Instant checked, List<Edit> edits, int count) {
        this(checked, edits, count, List.of(), Set.of(), List.of(), List.of(), Map.of(), false);
    }

    /**
     * The operations that adopt the drift. Nodes that changed since the comparison stay as they are. The entries of an
     * ordered list come to the device's order.
     *
     * @param now the configuration of the target
     * @param chosen those of the edits that are to be taken over
     */
    public List<Operation> adoption(TargetSnapshot now, List<Edit> chosen) {
        TargetId target = now.target();
        List<Operation> operations = new ArrayList<>();
        Map<Path, String> added = new HashMap<>();
        Set<Path> lists = new HashSet<>();
        for (Edit edit : chosen) {
            Instance at = PathResolver.resolve(now.model(), edit.path());
            String present = edit.before();
            if (leftovers.contains(at.path()) || !isAsGiven(edit, now)) {
                continue;
            }
            if (isOrder(at)) {
                lists.add(at.path());
            } else if (present == null) {
                operations.add(new Operation.Delete(target, edit.path()));
            } else if (at.isEntry() && edit instanceof Edit.Delete && orders.containsKey(Nodes.list(at.path()))) {
                added.put(at.path(), present);
                lists.add(Nodes.list(at.path()));
            } else {
                operations.add(Operation.Replace.ofJson(target, edit.path(), present));
            }
        }
        // Inner lists come last, so that the list around them does not overwrite them.
        lists.stream()
                .filter(orders::containsKey)
                .sorted(Comparator.comparingInt((Path list) -> list.elements().size())
                        .reversed())
                .forEach(list -> operations.addFirst(Operation.Replace.ofJson(
                        target, list, DeviceOrder.json(now, list, orders.getOrDefault(list, List.of()), added))));
        return operations;
    }

    /** Says what an adoption of these edits leaves as it is; empty for nothing. */
    public String notAdopted(TargetSnapshot now, List<Edit> chosen) {
        long left = count
                - chosen.stream()
                        .filter(edit -> !leftovers.contains(edit.path()) && isAsGiven(edit, now))
                        .count();
        return left <= 0
                ? ""
                : "differences that are not adopted: " + left
                        + ". Masks and hashes of passwords, values that do not fit the model, those that a waiting change sets and what a late Set has left"
                        + " never are, and one adoption takes at most " + EDITS_MAX
                        + " that you may read. An import takes hashes too";
    }

    /**
     * Whether a difference keeps a backend held. If its node has been changed since, it does not when the backend has our newest value.
     *
     * @param isNewer whether the configuration was committed after the restore that holds the backend, which settles any changed node
     */
    public static boolean keepsHold(Edit edit, TargetSnapshot now, boolean isNewer) {
        return isAsGiven(edit, now) || !(isNewer || configured(edit, now).equals(Optional.ofNullable(edit.before())));
    }

    /** The value of a difference's node in a configuration. */
    private static Optional<String> configured(Edit edit, TargetSnapshot now) {
        Instance at = PathResolver.resolve(now.model(), edit.path());
        return now.read(at.id()).map(node -> JsonWriter.text(at.schema(), node));
    }

    /** Whether the configuration still has what the backend was compared with. */
    public static boolean isAsGiven(Edit edit, TargetSnapshot now) {
        Optional<String> configured = configured(edit, now);
        return edit instanceof Edit.Put put
                ? configured.equals(Optional.of(put.json()))
                : configured.isEmpty() && isEntryConfigured(edit.path(), now);
    }

    /**
     * Whether the entry around an addition is still configured. Adopting the addition must not bring back an entry that was deleted since.
     */
    private static boolean isEntryConfigured(Path node, TargetSnapshot now) {
        return DeviceConfiguration.entry(node.parent())
                .map(entry ->
                        now.read(PathResolver.resolve(now.model(), entry).id()).isPresent())
                .orElse(true);
    }

    private static boolean isOrder(Instance at) {
        return at.schema().kind() == SchemaNode.Kind.LIST && !at.isEntry();
    }
}
