package dev.trimtab.store.raft;

import dev.trimtab.core.log.StoreState;
import dev.trimtab.core.runtime.StartException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log of a single node, on Atomix. It listens on no port. See ADR 3 for what is promised. */
final class AtomixLog implements ReplicatedLog {
    private static final Logger LOG = LoggerFactory.getLogger(AtomixLog.class);
    /** Less than this is replayed sooner than anybody notices. */
    private static final int SNAPSHOT_WORTH_BYTES = 2 * 1024 * 1024;

    private final RaftSettings settings;
    private final Replica replica;
    private final DiskSpace space;
    private final JournalFlush flush;
    private final JournalCheck journal;
    private final Origin origin;
    private final RaftNode node;
    private final Proposer proposer;
    private final long generation;

    private AtomixLog(RaftSettings settings, DataFolder data, DiskSpace space) {
        this.journal =
                new JournalCheck(data.raft(), RaftNode.GROUP, settings.bounds().entryBytesMax());
        this.origin = data.origin();
        int entryBytesMax = journal.run();
        this.settings = settings;
        this.space = space;
        this.replica = Replica.open(data, settings);
        this.generation = showOrigin(data.origin());
        this.flush = new JournalFlush(space);
        var type = new StorePrimitiveType(self -> new StoreService(self, replica, data.origin(), flush));
        this.node = RaftNode.open(
                settings.withBounds(settings.bounds().withEntryBytesMax(entryBytesMax)), data.raft(), type, flush);
        this.proposer = new Proposer(node.client(), type, replica.view(), settings);
    }

    @Override
    public void onFsync(LongConsumer observer) {
        flush.observe(observer);
    }

    /** Readers see the origin until the log has an entry. Returns its checksum. */
    private long showOrigin(Origin origin) {
        try {
            replica.view().replace(0, origin.read(replica.transactions()::append));
            return origin.checksum();
        } catch (IOException e) {
            throw new StartException("the restored backup cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Returns when the log is replayed.
     *
     * @throws StartException in one sentence
     */
    static AtomixLog open(RaftSettings settings, DataFolder data, DiskSpace space) {
        RequiredOpens.check();
        var log = new AtomixLog(settings, data, space);
        try {
            space.begin();
            log.replay();
            return log;
        } catch (RuntimeException e) {
            log.close(false);
            throw e;
        }
    }

    private void replay() {
        long began = System.nanoTime();
        long deadline = began + settings.startTimeout().toNanos();
        CompletableFuture<?> started = node.start();
        try {
            CompletableFuture.anyOf(started, replica.view().failure())
                    .get(settings.startTimeout().toNanos(), TimeUnit.NANOSECONDS);
            proposer.openSession(deadline); // its entry comes after all others, so they are applied when it opens
            replica.begin(origin); // a log without operations has not done that
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException("the start was interrupted", e);
        } catch (ExecutionException | TimeoutException | IOException | RuntimeException e) {
            throw notReplayed(e);
        }
        LOG.atInfo()
                .addKeyValue("index", replica.view().read(StoreState::lastIndex))
                .addKeyValue("ms", (System.nanoTime() - began) / 1_000_000)
                .log("store open");
    }

    private StartException notReplayed(Exception e) {
        if (space.isShort()) {
            return space.full();
        }
        if (replica.view().failed()) {
            Throwable reason = replica.view().failure().join();
            return new StartException(
                    "the store in " + settings.dataFolder() + " cannot be read: " + reason.getMessage()
                            + ": restore a backup",
                    reason);
        }
        return new StartException(
                "the log did not become ready within " + settings.startTimeout().toSeconds() + " s", e);
    }

    Replica replica() {
        return replica;
    }

    @Override
    public StoreAnswer propose(StoreOperation operation) {
        return proposer.propose(replica.encode(operation));
    }

    @Override
    public void confirmLeadership() {
        // A single node is its own leader.
    }

    @Override
    public long snapshotIndex() {
        return node.snapshotIndex();
    }

    @Override
    public CompletableFuture<Void> compact() {
        return node.compact();
    }

    @Override
    public boolean canDelete(long index) throws IOException {
        return journal.firstIndexes().getLast() > index;
    }

    @Override
    public void fill() throws IOException {
        long end = replica.view().appliedIndex();
        while (!canDelete(end)) {
            space.requireRoom();
            propose(new StoreOperation.Filler(settings.bounds().operationBytesMax()));
        }
    }

    @Override
    public boolean finishDeleting(long index) throws IOException {
        if (journal.firstIndexes().getFirst() <= index || journal.oldestSnapshot() < index) {
            return false;
        }
        origin.forget();
        return true;
    }

    @Override
    public long generation() {
        return generation;
    }

    @Override
    public void close() {
        StoreView view = replica.view();
        close(view.appliedBytes() >= SNAPSHOT_WORTH_BYTES && !view.failed() && !space.isShort());
    }

    private void close(boolean withSnapshot) {
        proposer.close();
        if (withSnapshot) {
            node.takeClosingSnapshot();
        }
        node.close();
        replica.close();
    }
}
