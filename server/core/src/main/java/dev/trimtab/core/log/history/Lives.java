package dev.trimtab.core.log.history;

import dev.trimtab.core.command.Lineage;
import dev.trimtab.model.Revision;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** When the targets of one name were added and removed, as far as the history goes back. A removal that was undone does not count. */
public final class Lives {
    /** Stands for a removal that the history no longer has. */
    private static final Event FORGOTTEN = new Event(0, Instant.EPOCH, false, Revision.NONE, Lineage.NONE);

    private final List<Event> events = new ArrayList<>();
    private final boolean isInHistory;

    /** A transaction that has added or removed a target. The revision and the lineage are those of {@code system}. */
    public record Event(long index, Instant time, boolean adds, Revision revision, Lineage lineage) {}

    /** The transactions that have added and removed one target. The first is 0 if the history lacks it. */
    public record Life(long addedBy, long removedBy) {}

    /** @param all the oldest first */
    Lives(Collection<Event> all) {
        isInHistory = !all.isEmpty();
        for (Event event : all) {
            if (!event.adds() || !undoesLastRemoval(event.lineage())) {
                events.add(event);
            } else if (!events.isEmpty()) {
                events.removeLast();
            }
        }
    }

    private boolean undoesLastRemoval(Lineage lineage) {
        if (events.isEmpty()) {
            return lineage.isUndo();
        }
        Revision backTo = lineage.backTo();
        return backTo == null
                ? lineage.undone().equals(events.getLast().revision())
                : events.size() == 1
                        || backTo.compareTo(events.get(events.size() - 2).revision()) >= 0;
    }

    /** The transaction that has added the newest target; 0 if the history lacks it. */
    public long addedBy() {
        return addedBefore(Long.MAX_VALUE);
    }

    /** The target that was removed last. */
    public Optional<Life> lastRemoved() {
        return events.reversed().stream()
                .filter(event -> !event.adds())
                .findFirst()
                .map(end -> new Life(addedBefore(end.index()), end.index()));
    }

    /**
     * The removal of the target that had the name at a transaction; empty if that target still exists.
     *
     * @param isListed whether a target has the name now; it counts only if the history says nothing of the name
     */
    public Optional<Event> endOf(long transaction, boolean isListed) {
        if (events.isEmpty()) {
            return isListed || isInHistory ? Optional.empty() : Optional.of(FORGOTTEN);
        }
        Event end = FORGOTTEN;
        for (Event event : events) {
            if (event.adds() && event.index() > transaction) {
                return Optional.of(end);
            }
            end = event;
        }
        return Optional.of(end).filter(last -> !last.adds());
    }

    private long addedBefore(long transaction) {
        return events.stream()
                .filter(event -> event.adds() && event.index() < transaction)
                .mapToLong(Event::index)
                .max()
                .orElse(0);
    }
}
