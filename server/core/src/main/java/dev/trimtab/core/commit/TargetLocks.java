package dev.trimtab.core.commit;

import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.command.Command;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * Whose turn it is: commands for one target are built one after the other, in the order in which they came, however long one takes;
 * commands for other targets do not wait for it.
 *
 * <p>A command gets all its targets at once or none of them, so that no two can wait for each other. A dry run changes nothing, and
 * neither waits nor is waited for. Not thread-safe.
 */
final class TargetLocks {
    private final Function<Command, Set<TargetId>> targets;
    private final Duration waitMax;
    private final InstantSource clock;
    private final Set<TargetId> taken = new HashSet<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private record Waiting(PendingCommand pending, Instant since) {}

    /**
     * Nobody waits yet.
     *
     * @param targets what a command may change
     * @param waitMax how long a command may wait before it is given up
     */
    TargetLocks(Function<Command, Set<TargetId>> targets, Duration waitMax, InstantSource clock) {
        this.targets = targets;
        this.waitMax = waitMax;
        this.clock = clock;
    }

    void arrive(Collection<PendingCommand> commands) {
        Instant now = clock.instant();
        commands.forEach(pending -> waiting.addLast(new Waiting(pending, now)));
    }

    /** Lets commands that were taken out be the next again, in their order. */
    void comeBack(List<PendingCommand> commands) {
        Instant now = clock.instant();
        commands.reversed().forEach(pending -> waiting.addFirst(new Waiting(pending, now)));
    }

    /** Takes out the commands whose turn it is, in their order. */
    List<PendingCommand> next() {
        if (taken.isEmpty()) {
            return all();
        }
        List<PendingCommand> next = new ArrayList<>();
        Instant oldest = clock.instant().minus(waitMax);
        Set<TargetId> ahead = new HashSet<>(taken);
        waiting.removeIf(one -> {
            Set<TargetId> wanted = wanted(one.pending.command());
            if (Collections.disjoint(ahead, wanted)) {
                next.add(one.pending);
                return true;
            }
            ahead.addAll(wanted);
            return oldest.isAfter(one.since) && one.pending.giveUp();
        });
        return next;
    }

    boolean isAnybodyWaiting() {
        return !waiting.isEmpty();
    }

    /** Takes out everybody, whoever's turn it is. */
    List<PendingCommand> all() {
        List<PendingCommand> all = waiting.stream().map(Waiting::pending).toList();
        waiting.clear();
        return all;
    }

    /** What a command keeps others from while it is built aside: nothing for a dry run. */
    Set<TargetId> wanted(Command command) {
        return command.dryRun() ? Set.of() : targets.apply(command);
    }

    /** Keeps others from the targets until {@link #leave}. */
    void take(Set<TargetId> wanted) {
        taken.addAll(wanted);
    }

    void leave(Set<TargetId> wanted) {
        taken.removeAll(wanted);
    }
}
