package dev.trimtab.adapter.kit.entries;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A read that lacks an entry does not always prove that its name is free. These checks keep a new entry off that of somebody else. */
record NewEntries(TargetSystem system, ClientContext context) {
    /** How long a list has to be empty before that is believed, if it had entries of some target. */
    private static final Duration EMPTY = Duration.ofSeconds(30);

    /** A system that is starting may answer with an empty list, and would then seem to have nothing of others either. */
    void awaitCredibleList(Shape shape, List<String> parents) throws BackendException {
        if (system.recentList(shape, parents).entries().isEmpty()
                && hasKnownEntries(shape, parents)
                && system.list(shape, parents).isEmpty()
                && system.emptyFor(shape, parents).compareTo(EMPTY) < 0) {
            throw BackendUnavailableException.unfinished(
                    "the list " + shape.list().path()
                            + " is empty, although it had entries. New entries wait for up to 30 seconds, in case that read is wrong");
        }
    }

    private boolean hasKnownEntries(Shape shape, List<String> parents) {
        return context.accepted(shape.list().kind(), system.address).keySet().stream()
                .map(name -> new ObjectKey(shape.list().kind(), system.address, name))
                .anyMatch(key -> EntryObjects.parents(shape, key).equals(parents));
    }

    /** Refuses a name that the system may take for that of an entry which is not the target's. */
    void requireOwnName(Shape shape, ObjectKey key, String node) throws BackendException {
        if (lookAlike(shape, key).isPresent()) {
            throw new BackendRefusedException(
                    node + ": the system has an entry whose name differs only in its spelling, and"
                            + " may take both for the same. Choose another name, or give the adapter a normaliser");
        }
    }

    /**
     * Returns an entry that is not the target's, and whose keys differ from these only in their letter case, blanks or final dots. A
     * normaliser says what the system takes for the same, so with one there is none.
     */
    Optional<JsonNode> lookAlike(Shape shape, ObjectKey key) throws BackendException {
        if (shape.functions().normalize != null) {
            return Optional.empty();
        }
        List<String> values = EntryObjects.values(shape, key);
        List<String> parents = values.subList(0, shape.parentKeys());
        List<String> own = values.subList(parents.size(), values.size());
        Readings.Listing listing = system.recentList(shape, parents);
        return listing.alike(own).stream()
                .filter(other -> !other.equals(own)
                        && !system.owns(
                                EntryObjects.key(key.kind(), system.address, EntryObjects.joined(parents, other))))
                .findFirst()
                .map(listing.entries()::get);
    }
}
