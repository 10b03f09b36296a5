package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.model.Path;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the ledger knows of one object. Each method gives what it knows after something happened.
 *
 * <p>An object is in the ledger for as long as something that the adapter sent for it is at its system, or may still arrive there. So what
 * is found at a system and is not in the ledger was made by somebody else. An entry is one of these:
 *
 * <ul>
 *   <li><b>own</b>: the adapter made the object, or took it over with a change that was accepted as a whole. When it is not wanted any
 *       more, it is deleted. If it was adopted and an undo took it out of the configuration, it is released instead.
 *   <li><b>borrowed</b>: somebody else made it, and the adapter writes over it for a change that is not accepted as a whole yet. When the
 *       change is taken back, it becomes again what it was.
 *   <li><b>gone</b>: the system does not hold it, but a request that got no answer may still make it. If it
 *       appears as that request had it, it is the adapter's own again.
 * </ul>
 *
 * @param accepted what the system accepted; null while that is in doubt
 * @param settled what the object is by the last change that its system accepted as a whole; null if it was not in that
 * @param borrowed null for an object that is not borrowed
 * @param identifier what the system assigned to it; null if that is not known
 * @param adoption null for an object that the adapter created
 */
record LedgerEntry(
        URI system,
        Path origin,
        @Nullable ObjectNode accepted,
        @Nullable ObjectNode settled,
        @Nullable Borrowed borrowed,
        boolean isGone,
        Requests requests,
        @Nullable JsonNode identifier,
        @Nullable Adoption adoption) {

    /**
     * Of an object that was there before the adapter wrote it, or of which nobody can tell.
     *
     * @param original as it was found; null if that is not known
     * @param isUndone whether an undo took it out of the configuration. That still counts when a later change is the first to arrive
     */
    record Adoption(@Nullable ObjectNode original, boolean isUndone) {
        static final Adoption UNKNOWN = new Adoption(null, false);
    }

    /**
     * An object of somebody else.
     *
     * @param found as it was
     * @param sent what the adapter wrote over it, the newest last: of several requests without an answer any one may have been the last to
     *     arrive
     */
    record Borrowed(ObjectNode found, List<ObjectNode> sent) {
        private static final int SENT_MAX = 10;

        private Borrowed with(ObjectNode body) {
            if (body.equals(found)) {
                return this;
            }
            List<ObjectNode> all = Stream.concat(sent.stream().filter(one -> !one.equals(body)), Stream.of(body))
                    .toList();
            return new Borrowed(found, all.subList(Math.max(0, all.size() - SENT_MAX), all.size()));
        }
    }

    /**
     * An object that is about to be sent for the first time.
     *
     * @param found what its system has of it; null if there is nothing
     */
    static LedgerEntry first(WantedObject object, @Nullable ObjectNode found) {
        Borrowed borrowed = found == null ? null : new Borrowed(found, List.of(object.body()));
        return new LedgerEntry(
                object.system(),
                object.origin(),
                null,
                null,
                borrowed,
                false,
                Requests.ANSWERED.begun(object.body(), found == null),
                null,
                found == null ? null : new Adoption(found, false));
    }

    /** It is about to be sent again; what its system holds is in doubt from now on. */
    LedgerEntry claimed(WantedObject object) {
        Borrowed present = borrowed == null ? null : borrowed.with(object.body());
        return new LedgerEntry(
                object.system(),
                object.origin(),
                null,
                settled,
                present,
                false,
                requests.begun(object.body(), isGone),
                identifier,
                adoption);
    }

    /** It was not there, and was not sent after all. What is there under its name from now on was made by somebody else. */
    LedgerEntry unsent() {
        return new LedgerEntry(system, origin, null, null, null, true, requests.ended(), null, null);
    }

    LedgerEntry accepted(ObjectNode body, Instant now) {
        return new LedgerEntry(
                system, origin, body, settled, borrowed, false, requests.answered(now), identifier, adoption);
    }

    /** The system may hold something else than it accepted. */
    LedgerEntry doubted() {
        return new LedgerEntry(system, origin, null, settled, borrowed, false, requests, identifier, adoption);
    }

    /** The system does not hold it. If it is settled, it is about to be sent again. */
    LedgerEntry gone(Instant now) {
        Adoption rest = settled == null || adoption == null ? null : new Adoption(null, adoption.isUndone);
        return new LedgerEntry(
                system, origin, null, settled, null, settled == null, requests.answered(now), null, rest);
    }

    LedgerEntry settled(WantedObject object) {
        return new LedgerEntry(
                system, object.origin(), accepted, object.body(), null, false, requests, identifier, adoption);
    }

    /** The system accepted a change as a whole, and this was not in it. */
    LedgerEntry unsettled() {
        return new LedgerEntry(
                system,
                origin,
                null,
                null,
                borrowed,
                borrowed == null,
                requests,
                identifier,
                borrowed == null ? null : adoption);
    }

    LedgerEntry at(URI other) {
        return new LedgerEntry(other, origin, accepted, settled, borrowed, isGone, requests, identifier, adoption);
    }

    LedgerEntry with(Requests other) {
        return new LedgerEntry(system, origin, accepted, settled, borrowed, isGone, other, identifier, adoption);
    }

    /** With another identifier than before it is another object, and nobody can tell who made that. */
    LedgerEntry identified(JsonNode assigned) {
        Adoption now = identifier == null || isSame(assigned, identifier) ? adoption : new Adoption(null, isUndone());
        return new LedgerEntry(system, origin, accepted, settled, borrowed, isGone, requests, assigned, now);
    }

    LedgerEntry with(@Nullable Adoption other) {
        return new LedgerEntry(system, origin, accepted, settled, borrowed, isGone, requests, identifier, other);
    }

    LedgerEntry adopted() {
        return adoption == null ? with(Adoption.UNKNOWN) : this;
    }

    /** Changes nothing for an object that the adapter created. */
    LedgerEntry undone(boolean isUndone) {
        return adoption == null ? this : with(new Adoption(adoption.original, isUndone));
    }

    boolean isUndone() {
        return adoption != null && adoption.isUndone;
    }

    Ownership ownership() {
        return adoption == null
                ? Ownership.CREATED
                : new Ownership(Provenance.ADOPTED, Optional.ofNullable(adoption.original));
    }

    /** Whether a change that does not touch the object has nothing to do for it. */
    boolean isSteady() {
        return isGone || (borrowed == null && settled != null && isSame(settled, accepted));
    }

    /** Whether the system is known to have accepted exactly this. */
    boolean isAccepted(WantedObject object) {
        return system.equals(object.system()) && isSame(object.body(), accepted);
    }

    /** Most objects are the very ones that were accepted: what did not change is not translated again. */
    private static boolean isSame(JsonNode one, @Nullable JsonNode other) {
        return one.equals(other) || (other != null && one.equals(LedgerEntry::compare, other));
    }

    /** Tells nodes apart; numbers are the same in whatever width they were read. */
    private static int compare(JsonNode one, JsonNode other) {
        boolean isSame = (one.isNumber() && other.isNumber())
                ? one.decimalValue().compareTo(other.decimalValue()) == 0
                : one.equals(other);
        return isSame ? 0 : 1;
    }
}
