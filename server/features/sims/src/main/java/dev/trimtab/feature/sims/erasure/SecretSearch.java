package dev.trimtab.feature.sims.erasure;

import static java.util.Objects.requireNonNull;

import dev.trimtab.access.ownership.SecretFlows;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Erasure;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.SecretEraser;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.ChangedPaths;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** One walk through the history of a target, for the secrets at and below some places. */
final class SecretSearch {
    final TargetId target;
    final Set<Path> places;

    /** There is one eraser for each model that may have the secrets. */
    final List<SecretEraser> erasers = new ArrayList<>();

    /** The transactions that have some, the newest first. */
    final List<Long> transactions = new ArrayList<>();

    /** These transactions are in a model that is no longer served. */
    final List<Long> unread = new ArrayList<>();

    /** The targets that changed together with them, where a service took part. */
    final SecretFlows flows = new SecretFlows();

    /** The revision since which the configuration has none of them. */
    Revision gone = Revision.NONE;

    /** @param upTo the last transaction that is looked at */
    SecretSearch(
            ConfigStore store, Models models, TargetId target, Set<String> modelNames, Set<Path> places, long upTo) {
        this.target = target;
        this.places = places;
        models.all().stream()
                .filter(served -> modelNames.contains(served.id().name()))
                .map(ServedModel::model)
                .filter(model -> model.root().hasSecrets())
                .forEach(model -> erasers.add(new SecretEraser(
                        new Erasure(target, model.id(), List.copyOf(places), masks(model.root()), upTo))));
        ReverseHistory.of(store, target, upTo + 1).forEachRemaining(transaction -> {
            TargetChange change = requireNonNull(transaction.targets().get(target));
            if (erasers.stream().anyMatch(eraser -> eraser.erase(transaction).isPresent())) {
                transactions.add(transaction.index());
                gone = transactions.size() == 1 ? change.revision() : gone;
                noteFlows(transaction);
            } else if (models.find(change.model()).isEmpty()) {
                unread.add(transaction.index());
            }
        });
    }

    private void noteFlows(Transaction transaction) {
        if (transaction.targets().values().stream()
                .anyMatch(change -> change.requested().isPresent())) {
            transaction
                    .targets()
                    .forEach((other, change) -> (other.equals(target) || change.isOnlyRendered()
                                    ? flows.outputs()
                                    : flows.inputs())
                            .add(other));
        }
    }

    boolean covers(Path leaf) {
        return ChangedPaths.isWithin(leaf, places);
    }

    private static Map<String, String> masks(SchemaNode root) {
        Map<String, String> masks = new HashMap<>();
        addMasks(root, "", masks);
        return masks;
    }

    private static void addMasks(SchemaNode parent, String above, Map<String, String> masks) {
        for (SchemaNode node : parent.children()) {
            if (!node.config() || !node.hasSecrets()) {
                continue;
            }
            parent.ambiguity(node.name()).ifPresent(reason -> {
                throw new Failure.Unsupported("erasing secrets below a name that two modules have: " + reason)
                        .asException();
            });
            String names = above + "/" + node.name();
            switch (node.kind()) {
                case CONTAINER, LIST -> addMasks(node, names, masks);
                case LEAF_LIST -> masks.put(names, "[" + Mask.JSON + "]");
                default -> masks.put(names, Mask.JSON);
            }
        }
    }
}
