package dev.trimtab.core.commit;

import dev.trimtab.core.target.catalog.ModelBounds;
import java.time.Duration;

/**
 * Bounds of the transaction service.
 *
 * @param operationsMax most operations in one command, without its conditions; default 100,000
 * @param queueMax most commands that wait for the committer; default 10,000
 * @param batchMax most commands in one entry of the log; default 512
 * @param idempotencyKeysMax newest keys remembered; default 100,000, or one for each 8 KiB of a smaller heap
 * @param preparationsMax how often a command is prepared anew because what it needs, or was built on, has changed meanwhile; default 8
 * @param commitTimeout longest wait of a command until the committer takes it; default 5 s
 * @param patience how long everybody waits for a command that takes long to build, before the others go on without it; default 20 ms
 * @param pipelined whether a batch may be built while the one before it is written; default true, and false only to measure what that brings
 * @param models bounds of the models that are added
 */
public record TransactionSettings(
        int operationsMax,
        int queueMax,
        int batchMax,
        int idempotencyKeysMax,
        int preparationsMax,
        Duration commitTimeout,
        Duration patience,
        boolean pipelined,
        ModelBounds models) {
    public static final TransactionSettings DEFAULT = new TransactionSettings(
            100_000,
            10_000,
            512,
            keysForHeap(),
            8,
            Duration.ofSeconds(5),
            Duration.ofMillis(20),
            true,
            ModelBounds.DEFAULT);

    public TransactionSettings {
        if (operationsMax < 1 || queueMax < 1 || batchMax < 1 || idempotencyKeysMax < 0 || preparationsMax < 1) {
            throw new IllegalArgumentException("a bound of the transaction service is below 1");
        }
    }

    private static int keysForHeap() {
        return (int) Math.min(100_000, Runtime.getRuntime().maxMemory() / 8192);
    }

    public TransactionSettings withOperationsMax(int max) {
        return new TransactionSettings(
                max,
                queueMax,
                batchMax,
                idempotencyKeysMax,
                preparationsMax,
                commitTimeout,
                patience,
                pipelined,
                models);
    }

    public TransactionSettings withModels(ModelBounds bounds) {
        return new TransactionSettings(
                operationsMax,
                queueMax,
                batchMax,
                idempotencyKeysMax,
                preparationsMax,
                commitTimeout,
                patience,
                pipelined,
                bounds);
    }

    public TransactionSettings withCommitTimeout(Duration timeout) {
        return new TransactionSettings(
                operationsMax,
                queueMax,
                batchMax,
                idempotencyKeysMax,
                preparationsMax,
                timeout,
                patience,
                pipelined,
                models);
    }

    public TransactionSettings withPatience(Duration time) {
        return new TransactionSettings(
                operationsMax,
                queueMax,
                batchMax,
                idempotencyKeysMax,
                preparationsMax,
                commitTimeout,
                time,
                pipelined,
                models);
    }

    public TransactionSettings withPipelined(boolean is) {
        return new TransactionSettings(
                operationsMax,
                queueMax,
                batchMax,
                idempotencyKeysMax,
                preparationsMax,
                commitTimeout,
                patience,
                is,
                models);
    }
}
