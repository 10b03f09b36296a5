package dev.trimtab.store.raft;

import java.nio.ByteBuffer;

/**
 * One entry of a cluster's log.
 *
 * @param version the cluster version that a member must know to apply it. A member that applies it raises the cluster's version to this
 * @param term of the leader whose services proposed it. In any other term it is fenced: it changes nothing
 * @param operation an encrypted {@link StoreOperation}; empty in an entry that only confirms the leader or raises the version
 */
@SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
record ClusterEntry(int version, long term, byte[] operation) {
    static final byte[] NO_OPERATION = {};

    byte[] encode() {
        return ByteBuffer.allocate(Integer.BYTES + Long.BYTES + operation.length)
                .putInt(version)
                .putLong(term)
                .put(operation)
                .array();
    }

    static ClusterEntry decode(ByteBuffer bytes) {
        int version = bytes.getInt();
        long term = bytes.getLong();
        byte[] operation = new byte[bytes.remaining()];
        bytes.get(operation);
        return new ClusterEntry(version, term, operation);
    }
}
