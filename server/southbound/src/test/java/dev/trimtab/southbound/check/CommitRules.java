package dev.trimtab.southbound.check;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a confirmed commit, from its write until the device has followed the decision. The target is locked meanwhile.
 *
 * @param nodes those that the commit changes
 * @param committed the configuration with the commit
 * @param decision the step that has confirmed or cancelled it; null while it waits
 */
record CommitRules(Set<String> nodes, Values committed, Step.@Nullable Kind decision) {
    private static final String LEAVES = "8 a commit that was not confirmed leaves something";

    /** What a device has once no commit waits any more, and whether one does. */
    record Lasting(Values values, boolean isLocked) {}

    static CommitRules of(Judge.Scene before, Judge.Scene after) {
        Values wanted = after.configuration().effective();
        return new CommitRules(before.configuration().effective().differences(wanted), wanted, null);
    }

    /**
     * Judges one step. Returns the rules for the next one; empty once the commit is over.
     *
     * @param isUnread whether the device cannot be read in this step
     */
    Optional<CommitRules> judge(
            Step step, Lasting before, Told told, Judge.Scene scene, Lasting after, boolean isUnread) {
        Step.Kind now = step.kind().isDecision() ? step.kind() : decision;
        Values wanted = scene.configuration().effective();
        Values keeps = after.values().effective();
        if (now != Step.Kind.CONFIRM) {
            for (String node : before.values().effective().differences(keeps)) {
                boolean isNamed = now != null
                        && keeps.agrees(wanted, node)
                        && Stream.concat(
                                        told.from(Statement.Source.AUDIT).stream(),
                                        told.from(Statement.Source.RESULT).stream())
                                .anyMatch(one -> one.covers(node) || Values.areRivals(node, one.place()));
                // A commit that had nothing to write has locked nothing, so its undo may meet a colleague's edit.
                boolean isUndone = step.kind().isDecision()
                        && !before.isLocked()
                        && (!before.values().has(node) || (isUnread && nodes.contains(node)))
                        && keeps.agrees(wanted, node);
                // A colleague who repeats the commit looks like a device that has not rolled it back.
                boolean isRepeated = now != null
                        && nodes.contains(node)
                        && before.values().effective().agrees(committed, node)
                        && keeps.agrees(wanted, node);
                Judge.require(isNamed || isUndone || isRepeated, LEAVES, node);
            }
            // A value that is written again, and then corrected within the step, shows only in the audit log.
            told.from(Statement.Source.AUDIT).stream()
                    .filter(one -> now != null && one.before().hasValues())
                    .forEach(one -> Judge.require(
                            before.values().effective().differences(one.before().values()).stream()
                                    .filter(one::covers)
                                    .allMatch(one::leavesOut),
                            LEAVES,
                            one));
        }
        if (now == null || !told.isConfirmed()) {
            return Optional.of(new CommitRules(nodes, committed, now));
        }
        if (told.status().equals("applied")) {
            Judge.require(!after.isLocked(), "8 applied, but the device still waits for the decision", scene.device());
            nodes.forEach(node -> Judge.require(
                    now != Step.Kind.CONFIRM || !wanted.has(node) || keeps.agrees(wanted, node),
                    "8 a confirmed commit is lost",
                    node));
        }
        return after.isLocked() ? Optional.of(new CommitRules(nodes, committed, now)) : Optional.empty();
    }
}
