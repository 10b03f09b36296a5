package dev.trimtab.store.raft;

import dev.trimtab.core.runtime.StartException;
import io.atomix.cluster.AtomixCluster;
import io.atomix.cluster.MemberId;
import io.atomix.primitive.partition.PartitionId;
import io.atomix.protocols.raft.RaftClient;
import io.atomix.protocols.raft.RaftServer;
import io.atomix.protocols.raft.impl.DefaultRaftServer;
import io.atomix.protocols.raft.impl.RaftContext;
import io.atomix.protocols.raft.partition.impl.RaftClientCommunicator;
import io.atomix.protocols.raft.partition.impl.RaftNamespaces;
import io.atomix.protocols.raft.partition.impl.RaftServerCommunicator;
import io.atomix.protocols.raft.storage.RaftStorage;
import io.atomix.storage.StorageLevel;
import io.atomix.utils.concurrent.ThreadContextFactory;
import io.atomix.utils.concurrent.ThreadModel;
import io.atomix.utils.serializer.Serializer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only member of an Atomix group: messaging, server and client, put together below {@code Atomix.builder()}.
 *
 * <p>{@code RaftPartitionGroup} fixes the election timeout at 2.5 s and needs a second group for management; here is one group
 * with timeouts of our own (ADR 0003).
 */
final class RaftNode implements AutoCloseable {
    /** Name of the group and of its files: never changes. */
    static final String GROUP = "trimtab";

    /** In the log: never changes. */
    private static final MemberId MEMBER = MemberId.from("trimtab-0");

    private static final Logger LOG = LoggerFactory.getLogger(RaftNode.class);
    /** It only waits for itself. */
    private static final Duration ELECTION_TIMEOUT = Duration.ofMillis(100);

    /** There is no other member that could miss one. */
    static final Duration HEARTBEAT = Duration.ofMinutes(1);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final AtomixCluster cluster;
    private final RaftContext context;
    private final RaftServer server;
    private final RaftClient client;

    private RaftNode(AtomixCluster cluster, RaftContext context, RaftClient client) {
        this.cluster = cluster;
        this.context = context;
        this.server = new DefaultRaftServer(context);
        this.client = client;
    }

    /**
     * Opens the messaging and the files; {@link #start} begins to take part.
     *
     * @throws StartException when a file cannot be read
     */
    static RaftNode open(RaftSettings settings, Path folder, StorePrimitiveType type, JournalFlush flush) {
        AtomixCluster cluster = startMessaging(settings);
        try {
            ThreadContextFactory threads = ThreadModel.SHARED_THREAD_POOL.factory("raft-" + GROUP + "-%d", 2, LOG);
            RaftContext context = openContext(settings, folder, type, cluster, threads);
            flush.attach(context);
            var protocol = new RaftClientCommunicator(
                    GROUP, Serializer.using(RaftNamespaces.RAFT_PROTOCOL), cluster.getCommunicationService());
            RaftClient client = RaftClient.builder()
                    .withClientId(GROUP)
                    .withPartitionId(PartitionId.from(GROUP, 1))
                    .withMemberId(MEMBER)
                    .withProtocol(protocol)
                    .withThreadContextFactory(new DirectContexts(threads))
                    .build();
            return new RaftNode(cluster, context, client);
        } catch (RuntimeException e) {
            await(cluster.stop(), CLOSE_TIMEOUT, "messaging");
            throw e instanceof StartException
                    ? e
                    : new StartException("the raft log in " + folder + " cannot be opened: " + e.getMessage(), e);
        }
    }

    /** Begins to take part; completes when this member knows a leader. */
    CompletableFuture<?> start() {
        return server.bootstrap(List.of(MEMBER)).thenCompose(_ -> client.connect(List.of(MEMBER)));
    }

    RaftClient client() {
        return client;
    }

    /** Takes a snapshot now if a file of the log can be dropped by it; completes when it was dropped, after 10 s or more. */
    CompletableFuture<Void> compact() {
        return server.compact();
    }

    /** Takes a snapshot at once and waits for it, in bounded time; called just before {@link #close}. */
    void takeClosingSnapshot() {
        await(ClosingSnapshot.take(context), CLOSE_TIMEOUT, "snapshot");
    }

    /** Place in the log of the newest snapshot that is complete, with which a restart begins; 0 when there is none. */
    long snapshotIndex() {
        var snapshot = context.getSnapshotStore().getCurrentSnapshot();
        return snapshot == null ? 0 : snapshot.index();
    }

    private static AtomixCluster startMessaging(RaftSettings settings) {
        AtomixCluster cluster = new SingleNodeCluster(GROUP, MEMBER.id());
        try {
            cluster.start().get(settings.startTimeout().toMillis(), TimeUnit.MILLISECONDS);
            return cluster;
        } catch (ExecutionException | TimeoutException e) {
            throw new StartException("the log cannot be started: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StartException("the start was interrupted", e);
        }
    }

    private static RaftContext openContext(
            RaftSettings settings,
            Path folder,
            StorePrimitiveType type,
            AtomixCluster cluster,
            ThreadContextFactory threads) {
        var bounds = settings.bounds();
        var storage = RaftStorage.builder()
                .withPrefix(GROUP)
                .withDirectory(folder.toFile())
                .withStorageLevel(StorageLevel.DISK)
                .withMaxEntrySize(bounds.entryBytesMax())
                .withMaxSegmentSize(bounds.segmentBytesMax())
                .withDynamicCompaction(false) // a snapshot is small: also under load the log must not grow
                .withNamespace(RaftNamespaces.RAFT_STORAGE)
                .build();
        var protocol = new RaftServerCommunicator(
                GROUP, Serializer.using(RaftNamespaces.RAFT_PROTOCOL), cluster.getCommunicationService());
        var context = new RaftContext(
                GROUP, MEMBER, cluster.getMembershipService(), protocol, storage, type.registry(), threads, true);
        context.setElectionTimeout(ELECTION_TIMEOUT);
        context.setHeartbeatInterval(HEARTBEAT);
        context.setSessionTimeout(settings.sessionTimeout());
        return context;
    }

    /** Stops taking part and gives files and address back, each step in bounded time. */
    @Override
    public void close() {
        await(client.close(), CLOSE_TIMEOUT, "client");
        if (server.isRunning()) {
            await(server.shutdown(), CLOSE_TIMEOUT, "server");
        } else {
            context.close();
        }
        await(cluster.stop(), CLOSE_TIMEOUT, "messaging");
    }

    private static void await(CompletableFuture<?> future, Duration timeout, String what) {
        try {
            future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.atWarn().addKeyValue("part", what).setCause(e).log("a part of the store did not close cleanly");
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
