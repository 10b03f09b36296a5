package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import java.net.URI;
import java.util.List;

/**
 * Writes a kind of which one change may have thousands, in portions. They are put before all other objects and deleted after them, and
 * the system's status says how far that is. A change that takes longer than the check interval is answered as unfinished, and goes on in
 * the background.
 *
 * <p>The kit adopts none of these objects: the writer itself leaves alone what others made. Each check passes all of them to one call of
 * {@link SystemClient#read}, which has to be cheap. What that leaves out is put again. Not for a client that {@linkplain
 * SystemClient#convergesInBackground converges in the background}. Source: ADR 105.
 */
public interface BulkWriter {

    /** The most objects of one call. */
    int PORTION_MAX = 100;

    /** A kind that can be read. Always the same answer. */
    ObjectKind kind();

    /** What people call several of them, such as {@code SIM keys}. */
    String plural();

    /** Returns when the endpoint has all of them. It may have some already. Asks the fence before it writes. */
    void put(URI endpoint, List<WantedObject> portion) throws BackendException;

    /** Returns when the endpoint has none of them. Asks the fence before it writes. */
    void delete(URI endpoint, List<ObjectKey> portion) throws BackendException;
}
