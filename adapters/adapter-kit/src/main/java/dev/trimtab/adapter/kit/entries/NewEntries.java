package dev.trimtab.adapter.kit.entries;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.ClientContext;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
                            + " is empty, although it had entries. New entries and deletions wait for up to 30 seconds, in case that read is wrong");
        }
    }

    private boolean hasKnownEntries(Shape shape, List<String> parents) {
        return context.accepted(shape.list().kind(), system.address).keySet().stream()
                .map(name -> new ObjectKey(shape.list().kind(), system.address, name))
                .anyMatch(key -> EntryObjects.parents(shape, key).equals(parents));
    }

    /** Refuses a name that the system may take for that of another entry. */
    void requireOwnName(Shape shape, ObjectKey key) throws BackendException {
        if (!lookAlikes(shape, key).isEmpty()) {
            throw system.refusal(
                    key,
                    "the system has an entry with a very similar name, and may take both for the same."
                            + " Choose another name, or give the adapter a normaliser");
        }
    }

    /** Returns an entry with a similar name that no target has. */
    Optional<JsonNode> strayTwin(Shape shape, ObjectKey key) throws BackendException {
        return lookAlikes(shape, key).entrySet().stream()
                .filter(other -> context.owner(other.getKey()).isEmpty())
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** A normaliser says what the system takes for the same, so with one there are none. */
    private Map<ObjectKey, JsonNode> lookAlikes(Shape shape, ObjectKey key) throws BackendException {
        Map<ObjectKey, JsonNode> found = new HashMap<>();
        if (shape.functions().normalize == null) {
            List<String> values = EntryObjects.values(shape, key);
            List<String> parents = values.subList(0, shape.parentKeys());
            Readings.Listing listing = system.recentList(shape, parents);
            for (List<String> other : listing.alike(values.subList(parents.size(), values.size()))) {
                found.put(
                        EntryObjects.key(key.kind(), system.address, EntryObjects.joined(parents, other)),
                        requireNonNull(listing.entries().get(other)));
            }
            found.remove(key);
        }
        return found;
    }
}
