package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.Forecast;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** What people are told about a change: its destructive effects, its preview, and its lines in the log. Optional abilities of a {@link SystemClient}. */
public interface ClientPreview {
    /**
     * Names the harm of one change in your own words, and harm that is no deletion. Calls no system and does not wait; the answer is the same
     * before and after the change. An effect that destroys something stands for the objects that the change deletes at its path. The kit
     * names each other deletion itself, unless its kind {@linkplain ClientRemoval#isRestorable is restorable}.
     *
     * @param changes at least one, of all systems that get the change
     */
    default List<DestructiveEffect> effects(List<ObjectChange> changes) {
        return List.of();
    }

    /** What people should know before they commit these changes, as in {@link Forecast}. Asks no system. */
    default List<String> warnings(List<ObjectChange> changes) {
        return List.of();
    }

    /**
     * What these writes would change, for people. Has no side effects and shows no secret. May be called during a change.
     *
     * @return empty to let the kit list the names of the objects; an empty text if nothing would change
     */
    default Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes)
            throws BackendException {
        return Optional.empty();
    }

    /** Previews a change for a client whose writes depend on the kind of change. */
    default Optional<String> preview(URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, ChangeInfo change)
            throws BackendException {
        return preview(endpoint, puts, deletes);
    }

    /** Previews a change for a client that has to know where the writes come from. */
    default Optional<String> preview(
            URI endpoint, List<WantedObject> puts, List<ObjectKey> deletes, ChangeInfo change, ChangeSource source)
            throws BackendException {
        return preview(endpoint, puts, deletes, change);
    }

    /**
     * For a preview: refuses the deletions that the change would refuse. Has no side effects. May be called during a change.
     *
     * @param deletes at least one
     * @param written the objects that the change writes. One that moves has the key that the ledger has for it now
     * @param released the objects that it releases
     */
    default void previewDeletions(
            URI endpoint, List<ObjectKey> deletes, List<ObjectKey> written, List<ObjectKey> released)
            throws BackendException {}

    /** What the log calls an object that was written or deleted. */
    default String nameInLog(ObjectKey key) {
        return key.toString();
    }
}
