package dev.trimtab.feature.services.render;

import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the history knows of the values that a command brings back.
 *
 * @param removals the transactions that removed them, the newest first
 * @param resumes whether the command resumes an instance
 * @param isComplete whether the suspension of each such instance was found
 */
record Returns(ConfigStore store, List<Transaction> removals, boolean resumes, boolean isComplete) {
    /** How many transactions of a target are searched. */
    static final int SEARCHED_MAX = 10_000;

    /**
     * The members of an ordered list before each of the removals, the oldest first. Empty if the history does not tell.
     *
     * @param present its members before the command
     */
    Optional<List<List<NodeKey>>> earlier(
            TargetId target, LoadedModel model, Instance list, Collection<NodeKey> present) {
        Deque<Transaction> open = removals.stream()
                .filter(removal -> removal.targets().containsKey(target))
                .collect(Collectors.toCollection(ArrayDeque::new));
        if (open.isEmpty()) {
            return Optional.of(List.of());
        }
        List<List<NodeKey>> states = new ArrayList<>();
        List<NodeKey> members = List.copyOf(present);
        ReverseHistory history = ReverseHistory.of(store, target, Long.MAX_VALUE);
        for (int searched = 0; !open.isEmpty() && searched < SEARCHED_MAX && history.hasNext(); searched++) {
            Transaction transaction = history.next();
            TargetChange change = transaction.targets().get(target);
            if (change == null || !change.model().equals(model.id())) {
                break;
            }
            members = before(model, list, change, members);
            if (transaction.index() == open.getFirst().index()) {
                states.addFirst(members);
                open.removeFirst();
            }
        }
        return open.isEmpty() ? Optional.of(states) : Optional.empty();
    }

    /** An edit of a single entry adds or removes it at the end. */
    private static List<NodeKey> before(LoadedModel model, Instance list, TargetChange change, List<NodeKey> after) {
        List<Edit> edits = change.edits().stream()
                .filter(edit -> Nodes.overlap(edit.path(), list.path()))
                .toList();
        if (edits.isEmpty()) {
            return after;
        }
        var undone = new Undone(model, change);
        if (undone.covers(list.id())) {
            return List.copyOf(ListOrder.members(list, undone.before(list.id())).keySet());
        }
        Set<NodeKey> members = new LinkedHashSet<>(after);
        for (Edit edit : edits) {
            NodeKey node = NodeKey.of(edit.path());
            if (edit.before() == null) {
                members.remove(node);
            } else if (edit.path().elements().size() == list.path().elements().size()) {
                members.add(node);
            }
        }
        return List.copyOf(members);
    }
}
