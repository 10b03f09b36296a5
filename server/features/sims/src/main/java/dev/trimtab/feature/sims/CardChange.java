package dev.trimtab.feature.sims;

import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A SIM card that a change adds or alters.
 *
 * @param before the card that had its IMSI, or else its name; missing for a new card
 */
record CardChange(Path path, DataNode before, DataNode after) {
    private record Place(String site, String card) {
        DataNode in(DataNode root) {
            return root.entry("site", "site-id", site).entry("sim-card", "sim-id", card);
        }
    }

    /** Reads only the cards that the edits touch. */
    static List<CardChange> of(SnapshotChange trees, List<Edit> edits) {
        var before = new DataNode(trees.before().root());
        var after = new DataNode(trees.after().root());
        Set<Place> places = new LinkedHashSet<>();
        for (Edit edit : edits) {
            addPlaces(edit.path().elements(), before, places);
            addPlaces(edit.path().elements(), after, places);
        }
        Map<String, DataNode> byImsi = new HashMap<>();
        places.forEach(place -> byImsi.put(place.in(before).text("imsi"), place.in(before)));
        byImsi.remove("");
        List<CardChange> changes = new ArrayList<>();
        for (Place place : places) {
            DataNode card = place.in(after);
            if (card.exists()) {
                DataNode named = place.in(before);
                changes.add(new CardChange(
                        SiteCards.card(SiteCards.site(place.site()), place.card()),
                        hasSameImsi(named, card) ? named : byImsi.getOrDefault(card.text("imsi"), named),
                        card));
            }
        }
        return changes;
    }

    /** The configuration without an unconfirmed change; empty if that change has migrated the target, or is of another model. */
    static Optional<TargetSnapshot> without(TargetChange change, TargetSnapshot present) {
        return Optional.of(change)
                .filter(_ -> change.migrated().isEmpty()
                        && change.model().equals(present.model().id()))
                .map(_ -> new TargetSnapshot(
                        present.target(),
                        present.served(),
                        present.revision(),
                        present.transaction(),
                        present.time(),
                        TreeEdits.applied(present.intended(), present.model(), TreeEdits.reverse(change.edits()))));
    }

    private static void addPlaces(List<PathElement> path, DataNode root, Set<Place> places) {
        for (String site : keys(path, 0, root, "site", "site-id")) {
            keys(path, 1, root.entry("site", "site-id", site), "sim-card", "sim-id")
                    .forEach(card -> places.add(new Place(site, card)));
        }
    }

    /** The entries of a list that a path covers at one depth. */
    private static Set<String> keys(List<PathElement> path, int depth, DataNode parent, String list, String key) {
        if (depth < path.size() && !path.get(depth).name().equals(list)) {
            return Set.of();
        }
        String named = depth < path.size() ? path.get(depth).keys().get(key) : null;
        return named == null ? parent.entries(list, key).keySet() : Set.of(named);
    }

    private static boolean hasSameImsi(DataNode one, DataNode other) {
        return one.exists() && one.text("imsi").equals(other.text("imsi"));
    }

    String name() {
        return after.text("sim-id");
    }

    boolean givesService() {
        return !CardSuspensions.isSuspended(after)
                && (!hasSameImsi(before, after) || CardSuspensions.isSuspended(before));
    }

    /** The first keys of a card replace nothing. */
    boolean replacesKeys() {
        DataNode old = before.at("keys");
        DataNode now = after.at("keys");
        return old.at("k").exists()
                && now.at("k").exists()
                && Stream.of("k", "opc", "op").anyMatch(key -> !old.text(key).equalsIgnoreCase(now.text(key)));
    }
}
