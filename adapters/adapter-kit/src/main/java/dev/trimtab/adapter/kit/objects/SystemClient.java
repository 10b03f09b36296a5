package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendException;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/**
 * Speaks to systems of one sort. Thread-safe; calls block until the system answered.
 *
 * <p>A client must have the five methods below. Everything else is optional, and has a default. Override the methods of the interface
 * that fits your system:
 *
 * <ul>
 *   <li>{@link ClientComparison}: drift, and which values are secret
 *   <li>{@link ClientRemoval}: deletions that need no consent, objects that cannot be deleted, and late requests
 *   <li>{@link ClientPreview}: destructive effects and previews
 *   <li>{@link ClientBatches}: transactions of the system
 *   <li>{@link ClientReadiness}: objects that are accepted and not yet in service
 *   <li>{@link ClientRecognition}: restarts, and exchanged systems
 *   <li>{@link ClientSuspensions}: access that must end during a refusal
 *   <li>{@link ClientAddresses}: proxies and new addresses
 *   <li>{@link ClientReports}: state, alarms and imports
 *   <li>{@link ClientScheduling}: work in the background, and watches
 * </ul>
 *
 * <p>Every call throws {@link dev.trimtab.adapter.kit.BackendRefusedException} with the system's words when it said no, and
 * {@link dev.trimtab.adapter.kit.BackendUnavailableException} when the same call may succeed later.
 */
public interface SystemClient
        extends SharedClient,
                ClientComparison,
                ClientRemoval,
                ClientPreview,
                ClientBatches,
                ClientReadiness,
                ClientRecognition,
                ClientSuspensions {
    /** Every kind of objects that the client knows. */
    @Override
    List<ObjectKind> kinds();

    /**
     * Creates or changes an object; returns when the system has accepted it. What the model does not describe of it should stay.
     *
     * @param isKnown whether the system is believed to hold it already; only a hint what to try first
     */
    @Override
    void put(WantedObject object, boolean isKnown) throws BackendException;

    /** Deletes an object; one that is not there is as good as deleted. See {@link ClientRemoval#canDelete}. */
    void delete(ObjectKey key) throws BackendException;

    /**
     * What an endpoint holds of these objects; the ones that it does not hold are left out.
     *
     * @param keys at least one, all of this endpoint and of kinds that can be read
     */
    @Override
    Map<ObjectKey, JsonNode> read(URI endpoint, Collection<ObjectKey> keys) throws BackendException;

    /** Closes the connections. A call that waits for an answer must end. */
    @Override
    void close();
}
