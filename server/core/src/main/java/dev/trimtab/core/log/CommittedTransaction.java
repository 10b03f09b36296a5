package dev.trimtab.core.log;

import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/**
 * A transaction as the log holds it.
 *
 * @param index its place in the log, from 1
 * @param id of its append; {@link Base#UNKNOWN} where the log does not have it
 * @param revisions the targets it changed, each with its new revision
 * @param payload as proposed; not to be modified by anybody
 */
@SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
public record CommittedTransaction(long index, UUID id, Map<TargetId, Revision> revisions, byte[] payload) {
    public CommittedTransaction {
        revisions = Collections.unmodifiableMap(new TreeMap<>(revisions));
    }

    public CommittedTransaction with(byte[] otherPayload) {
        return new CommittedTransaction(index, id, revisions, otherPayload);
    }
}
