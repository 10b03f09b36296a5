package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.SystemAlarm;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** What a client knows beside its objects: state, faults, and what an import would find. Optional abilities of a {@link SystemClient}. */
public interface ClientReports {
    /** What a system reports besides; {@link Translation#state} makes state of it. Asked after each check. */
    default JsonNode report(URI system) throws BackendException {
        return MissingNode.getInstance();
    }

    /**
     * The faults that a system has now, as far as they concern a target. Asked after each check that finds the system in sync. One that is
     * left out clears; after an exception they stay as they are.
     */
    default Collection<SystemAlarm> alarms(TargetId target, URI system) throws BackendException {
        return List.of();
    }

    /**
     * The names, for people, of the objects at a system that carry a target's mark and are not in the ledger. Asked after a start, after
     * an undo and every ten minutes; may be called during a change.
     */
    default Collection<String> leftBehind(TargetId target, URI system) throws BackendException {
        return List.of();
    }

    /**
     * See {@link dev.trimtab.adapter.kit.Backend#inspector}. With one, the check in the background compares no objects; it only asks
     * {@link ClientReadiness#notReady}.
     */
    default Optional<Inspector> inspector() {
        return Optional.empty();
    }

    /** Why nobody can know what the systems hold; they are then {@code not-verified} instead of {@code in-sync}. Always the same answer. */
    default Optional<String> unverifiable() {
        return Optional.empty();
    }

    /** False declares that an undo repairs every change, so no deletion needs consent. Always the same answer. */
    default boolean hasDestructiveEffects() {
        return true;
    }

    /**
     * Whether the client has rules of its own for the objects of others, such as a mark or an import. Otherwise the kit writes such an object
     * only with consent to {@code take-over}, and its deletion always needs consent. Always the same answer.
     */
    default boolean decidesTakeOvers() {
        return false;
    }
}
