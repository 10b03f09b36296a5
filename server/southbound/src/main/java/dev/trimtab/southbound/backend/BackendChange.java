package dev.trimtab.southbound.backend;

import dev.trimtab.model.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One atomic change of a backend: the deletes, then the replacements, then the updates.
 *
 * @param term fencing number of the server that sends it; a backend refuses a lower one than it has seen
 * @param reminder null unless the backend is an adapter that is this server's alone
 * @param origin null unless the backend asks for each transaction
 * @param marks null unless the backend is an adapter
 * @param assumed what the device is taken to have at the deletes, if it could not be read; otherwise null
 */
public record BackendChange(
        long term,
        List<Path> deletes,
        List<Replacement> replacements,
        List<Update> updates,
        @Nullable Reminder reminder,
        @Nullable Origin origin,
        @Nullable Marks marks,
        @Nullable List<Update> assumed) {
    /**
     * The flags that keep an adapter from destroying something by accident. Source: ADR 86.
     *
     * @param name of the configuration that the change leads to
     * @param deleted with an undo, what other transactions on the way have deleted
     * @param takesOver the objects of others that a consent names
     */
    public record Marks(
            String name,
            boolean isUndo,
            boolean isUnconfirmed,
            long revision,
            List<Path> deleted,
            boolean reportsDrift,
            boolean undoesImport,
            List<String> takesOver) {
        /** Creates the flags of a change that may take nothing over. */
        public Marks(
                String name,
                boolean isUndo,
                boolean isUnconfirmed,
                long revision,
                List<Path> deleted,
                boolean reportsDrift,
                boolean undoesImport) {
            this(name, isUndo, isUnconfirmed, revision, deleted, reportsDrift, undoesImport, List.of());
        }

        public Marks takingOver(List<String> objects) {
            return new Marks(name, isUndo, isUnconfirmed, revision, deleted, reportsDrift, undoesImport, objects);
        }
    }

    /** The transaction that led to a change. */
    public record Origin(long transaction, String author, String comment, Instant time) {}

    /**
     * The data from which an adapter recovers after losing its files. Source: ADR 37.
     *
     * @param isDifference whether the change builds on what the adapter accepted before
     * @param earlier changes that lead back, one after the other, from this change's configuration to each earlier one that the systems may
     *     still have
     */
    public record Reminder(boolean isDifference, List<BackendChange> earlier) {
        public static final Reminder OF_DIFFERENCE = new Reminder(true, List.of());

        public Reminder {
            earlier = List.copyOf(earlier);
        }
    }

    /** The node at {@code path} becomes exactly {@code json} (RFC 7951, relative to the path). */
    @SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
    public record Replacement(Path path, byte[] json) {}

    /** The node at {@code path} gets what is in {@code json} (RFC 7951, relative to the path); everything else in it stays. */
    @SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
    public record Update(Path path, byte[] json) {}

    public BackendChange {
        deletes = List.copyOf(deletes);
        replacements = List.copyOf(replacements);
        updates = List.copyOf(updates);
    }

    /** A change without a reminder. */
    public BackendChange(long term, List<Path> deletes, List<Replacement> replacements, List<Update> updates) {
        this(term, deletes, replacements, updates, null, null, null, null);
    }

    public BackendChange with(Reminder other) {
        return new BackendChange(term, deletes, replacements, updates, other, origin, marks, assumed);
    }

    public BackendChange with(Origin other) {
        return new BackendChange(term, deletes, replacements, updates, reminder, other, marks, assumed);
    }

    public BackendChange with(Marks other) {
        return new BackendChange(term, deletes, replacements, updates, reminder, origin, other, assumed);
    }

    public BackendChange assuming(List<Update> present) {
        return new BackendChange(term, deletes, replacements, updates, reminder, origin, marks, present);
    }

    /** The paths at which it deletes or replaces. */
    public Stream<Path> removals() {
        return Stream.concat(deletes.stream(), replacements.stream().map(Replacement::path));
    }

    public boolean isEmpty() {
        return deletes.isEmpty() && replacements.isEmpty() && updates.isEmpty();
    }
}
