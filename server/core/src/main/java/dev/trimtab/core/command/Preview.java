package dev.trimtab.core.command;

import dev.trimtab.core.log.Base;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The uncommitted result of a command, valid or not. Immutable.
 *
 * @param bases what it was built on: it is as good as new while these are the committed states
 * @param targets those that would be other than they are, as they would be; empty for one that would be gone
 * @param changes what would change, as far as the principal may read it
 * @param refused operations that cannot be made, each by itself; the others were made without them
 * @param broken what is wrong with the configuration that they lead to
 */
public record Preview(
        Map<TargetId, Base> bases,
        Map<TargetId, Optional<TargetSnapshot>> targets,
        Map<TargetId, TargetChange> changes,
        List<Mistake> refused,
        List<Mistake> broken,
        Notices notices) {
    public Preview {
        bases = Map.copyOf(bases);
        targets = Map.copyOf(targets);
        changes = Map.copyOf(changes);
        refused = List.copyOf(refused);
        broken = List.copyOf(broken);
    }

    /**
     * The same for somebody who may not see everything.
     *
     * @param visible as much of the changes as they may read
     * @param told makes of mistakes what they may know
     */
    public Preview seen(Map<TargetId, TargetChange> visible, UnaryOperator<List<Mistake>> told, Notices readable) {
        return new Preview(bases, targets, visible, told.apply(refused), told.apply(broken), readable);
    }
}
