package dev.trimtab.store.raft;

import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.log.encryption.KeyWrapper;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Settings of the replicated store; a wrong one stops the start.
 *
 * @param dataFolder where log and snapshots are; made when it is missing
 * @param key opens the keyring; the members of a cluster have the same
 * @param sessionTimeout after which Atomix forgets a silent proposer; default 10 s
 * @param startTimeout longest wait until the log is replayed and a leader is known; default 60 s
 * @param commitTimeout longest wait for the answer to one entry; default 5 s
 * @param bounds how large things may become
 */
public record RaftSettings(
        Path dataFolder,
        KeyWrapper key,
        Duration sessionTimeout,
        Duration startTimeout,
        Duration commitTimeout,
        Bounds bounds) {

    /**
     * How large things may become.
     *
     * @param entryBytesMax largest entry of the log, 4 KiB to 16 MiB; a larger batch is split; default 256 KiB. For
     *     every entry that it applies, Atomix reads four times this size from the log
     * @param segmentBytesMax size of one file of the log, at least four entries; default 32 MiB. The log is compacted in whole
     *     files
     * @param transactionBytesMax largest batch, at least one entry and at most 1 GiB; default 64 MiB
     * @param inFlightMax most entries proposed and not yet answered, 1 to 16; default 8. With many in flight the library
     *     stalls (ADR 0003); batches are what gives throughput
     */
    public record Bounds(int entryBytesMax, int segmentBytesMax, int transactionBytesMax, int inFlightMax) {
        private static final int KIB = 1024;
        private static final int MIB = 1024 * KIB;

        public static final Bounds DEFAULT = new Bounds(256 * KIB, 32 * MIB, 64 * MIB, 8);

        public Bounds {
            require(entryBytesMax >= 4 * KIB && entryBytesMax <= 16 * MIB, "entry-bytes-max", entryBytesMax);
            require(segmentBytesMax >= 4L * entryBytesMax, "segment-bytes-max", segmentBytesMax);
            require(
                    transactionBytesMax >= entryBytesMax && transactionBytesMax <= KIB * MIB,
                    "transaction-bytes-max",
                    transactionBytesMax);
            require(inFlightMax >= 1 && inFlightMax <= 16, "in-flight-max", inFlightMax);
        }

        /** Room for an operation in an entry: what the libraries write around it stays below 1 KiB. */
        int operationBytesMax() {
            return entryBytesMax - KIB - DataKey.OVERHEAD_BYTES;
        }

        Bounds withEntryBytesMax(int other) {
            return new Bounds(other, segmentBytesMax, transactionBytesMax, inFlightMax);
        }
    }

    public RaftSettings {
        requirePositive(sessionTimeout, "session-timeout");
        requirePositive(startTimeout, "start-timeout");
        requirePositive(commitTimeout, "commit-timeout");
    }

    /** The defaults for one node's folder. */
    public static RaftSettings singleNode(Path dataFolder, KeyWrapper key) {
        return new RaftSettings(
                dataFolder, key, Duration.ofSeconds(10), Duration.ofSeconds(60), Duration.ofSeconds(5), Bounds.DEFAULT);
    }

    public RaftSettings withBounds(Bounds other) {
        return new RaftSettings(dataFolder, key, sessionTimeout, startTimeout, commitTimeout, other);
    }

    public RaftSettings withTimeouts(Duration start, Duration commit) {
        return new RaftSettings(dataFolder, key, sessionTimeout, start, commit, bounds);
    }

    private static void requirePositive(Duration value, String name) {
        require(value.isPositive(), name, value);
    }

    private static void require(boolean holds, String name, Object value) {
        if (!holds) {
            throw new IllegalArgumentException("setting " + name + " is out of its bounds: " + value);
        }
    }
}
