package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Fence;
import dev.trimtab.adapter.kit.TransactionInfo;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Sends the writes of one change to one endpoint, in a {@link Batch} if the client has one, and notes their outcome in the ledger. */
final class Writes implements AutoCloseable {
    private final SystemClient client;
    private final Ledger ledger;
    private final Fence fence;
    private final @Nullable Batch batch;
    private final List<ObjectKey> puts = new ArrayList<>();
    private final List<ObjectKey> deletes = new ArrayList<>();
    private final List<Map.Entry<ObjectKey, Runnable>> notes = new ArrayList<>();

    Writes(SystemClient client, Ledger ledger, Fence fence, URI endpoint, Optional<TransactionInfo> transaction)
            throws BackendException {
        this.client = client;
        this.ledger = ledger;
        this.fence = fence;
        this.batch = client.begin(endpoint, transaction).orElse(null);
    }

    /**
     * The caller has just asked the fence.
     *
     * @param accepted the object's body before this change; null if that is not known
     */
    void put(WantedObject object, boolean isKnown, @Nullable JsonNode accepted) throws BackendException {
        try {
            if (batch == null) {
                client.put(object, isKnown);
            } else if (accepted == null) {
                batch.put(object, isKnown);
                puts.add(object.key());
            } else {
                batch.update(object, accepted);
                puts.add(object.key());
            }
        } catch (BackendRefusedException e) {
            noteLate(object.key());
            throw e;
        } catch (BackendUnavailableException | RuntimeException e) {
            ledger.noteLost(object.key());
            throw e;
        }
        noteLate(object.key());
    }

    /** The last answer, also a refusal, says nothing of an attempt before it that got none. */
    private void noteLate(ObjectKey key) {
        if (client.mayArriveLate(key)) {
            ledger.noteLost(key);
        }
    }

    void release(ObjectKey key, Optional<WantedObject> original) throws BackendException {
        fence.check();
        if (batch == null) {
            remove(key, () -> client.release(key, original));
        } else {
            deletes.add(key);
            batch.release(key, original);
        }
    }

    void delete(ObjectKey key) throws BackendException {
        fence.check();
        if (batch == null) {
            remove(key, () -> client.delete(key));
        } else {
            deletes.add(key);
            batch.delete(key);
        }
    }

    private interface Request {
        void send() throws BackendException;
    }

    /** A request without an answer may have been carried out, so an object that is wanted again has to be sent again. */
    private void remove(ObjectKey key, Request request) throws BackendException {
        try {
            request.send();
        } catch (BackendUnavailableException | RuntimeException e) {
            ledger.doubt(key);
            throw e;
        }
    }

    /** Whether the writes count only together, so that none may follow a refused one. */
    boolean isBatch() {
        return batch != null;
    }

    boolean hasKept(ObjectKey key) {
        return batch != null && batch.hasKept(key);
    }

    /** Runs a note as soon as the writes so far are accepted. */
    void whenAccepted(ObjectKey key, Runnable note) {
        if (batch == null) {
            note.run();
        } else {
            notes.add(Map.entry(key, note));
        }
    }

    void commit() throws BackendException {
        if (batch == null) {
            return;
        }
        fence.check();
        try {
            batch.commit();
        } catch (BackendUnavailableException | RuntimeException e) {
            Set<ObjectKey> standing = batch.standing();
            puts.stream().filter(key -> !standing.contains(key)).forEach(ledger::noteLost);
            throw e;
        }
        deletes.clear();
        notes.forEach(note -> note.getValue().run());
    }

    /** After a failure, runs the notes of the writes that {@linkplain Batch#standing stand}, and returns their keys. */
    List<ObjectKey> keepStanding() {
        Set<ObjectKey> standing = batch == null ? Set.of() : batch.standing();
        deletes.removeAll(standing);
        List<ObjectKey> kept = new ArrayList<>();
        for (var note : notes) {
            if (standing.contains(note.getKey())) {
                note.getValue().run();
                kept.add(note.getKey());
            }
        }
        return kept;
    }

    @Override
    public void close() {
        deletes.forEach(ledger::doubt);
        if (batch != null) {
            batch.close();
        }
    }
}
