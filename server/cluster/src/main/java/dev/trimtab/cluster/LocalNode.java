package dev.trimtab.cluster;

import com.google.common.base.Throwables;
import dev.trimtab.cluster.status.Inventory;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.cluster.status.Stall;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.raft.LogPosition;
import dev.trimtab.store.raft.MemberFolder;
import dev.trimtab.store.raft.Membership;
import dev.trimtab.store.raft.RaftMember;
import dev.trimtab.store.raft.RaftSettings;
import dev.trimtab.store.version.Versions;
import java.io.IOException;
import java.net.BindException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** This node's folder and, once it belongs to a cluster, its running member. Thread-safe. */
public final class LocalNode implements AutoCloseable {
    private final String process = UUID.randomUUID().toString();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final ClusterSettings settings;
    private final ClusterTls tls;

    private final MemberFolder folder;
    private volatile @Nullable Membership membership;
    private volatile @Nullable RaftMember member;
    private volatile boolean isRemoved;
    private volatile String problem = "";
    private volatile boolean hasStalledLately;
    private boolean closed;

    /** Opens the folder, and starts the member if it has one. Throws {@link StartException} if that fails. */
    public LocalNode(ClusterSettings settings, ClusterTls tls, RaftSettings store) {
        this.settings = settings;
        this.tls = tls;

        this.folder = MemberFolder.open(settings, store);
        try {
            Optional<Membership> known = folder.membership();
            if (known.isPresent()) {
                requireSameAddress(known.get());
                start(known.get());
            }
        } catch (StartException e) {
            folder.close();
            throw e;
        } catch (IOException | RuntimeException e) {
            folder.close();
            Throwable cause = Throwables.getRootCause(e);
            throw cause instanceof BindException
                            || String.valueOf(cause.getMessage()).contains("bind")
                    ? StartException.cannotListen(
                            "Raft", settings.listen(), settings.address().port(), e)
                    : new StartException(
                            "the member in " + store.dataFolder() + " cannot start: " + cause.getMessage()
                                    + "; if its data is damaged, empty the folder and let it join again",
                            e);
        }
    }

    private void requireSameAddress(Membership known) {
        if (!known.address().equals(settings.address().toString())) {
            throw new StartException(
                    "setting cluster-address is " + settings.address() + ", but the cluster knows member "
                            + known.name() + " at " + known.address()
                            + ": to move a node, remove it, empty its data folder and let it join again");
        }
    }

    private void start(Membership next) throws IOException {
        if (closed) {
            throw new IOException("the node stops");
        }
        membership = next;
        RaftMember started = folder.start(next, tls);
        var _ = started.failure().thenAccept(failure::complete);
        member = started;
        problem = "";
    }

    /** Starts the member of a folder that has just been changed. If that fails, only a restart helps. */
    private void startOrFail(Membership next) throws IOException {
        try {
            start(next);
        } catch (IOException | RuntimeException e) {
            failure.complete(e);
            throw e;
        }
    }

    synchronized void createCluster() throws IOException {
        startOrFail(folder.createCluster());
    }

    synchronized void beginJoining(UUID cluster) throws IOException {
        startOrFail(folder.join(cluster));
    }

    synchronized void markAdded() throws IOException {
        membership = folder.markAdded(Objects.requireNonNull(membership));
        problem = "";
    }

    /** Called when the first member has led. */
    synchronized void deleteSeed() throws IOException {
        folder.deleteSeed(Objects.requireNonNull(membership));
    }

    /** The services must be closed. */
    synchronized void recover() throws IOException {
        Membership old = Objects.requireNonNull(membership);
        stopToReopen();
        try {
            old = folder.recover(old);
        } finally {
            startOrFail(old);
        }
    }

    /** Restarts a member, unless it has been replaced or removed. The services must be closed. */
    synchronized void restart(RaftMember stuck) {
        try {
            if (stuck.equals(member)) {
                stopToReopen();
                start(Objects.requireNonNull(membership));
            }
        } catch (IOException | RuntimeException e) {
            failure.complete(e);
        }
    }

    /** Two Rafts on one folder would damage its log. Only the end of the process stops one that does not close. */
    private void stopToReopen() throws IOException {
        RaftMember running = member;
        stopMember();
        if (running != null && !running.isClosed()) {
            var stuck = new IOException("Raft does not close on this node");
            failure.complete(stuck);
            throw stuck;
        }
    }

    /** The services must be closed. */
    synchronized void markRemoved() {
        stopMember();
        isRemoved = true;
        problem = "it was removed from its cluster: to let it join again, stop it, empty its data folder, and start it";
    }

    private void stopMember() {
        RaftMember running = member;
        member = null;
        if (running != null) {
            running.close();
        }
    }

    /** Empty while the node is waiting, and after it was removed. */
    public Optional<RaftMember> member() {
        return Optional.ofNullable(member);
    }

    LogPosition logEnd() {
        return member().orElseThrow(() -> new ClusterException("its Raft does not run"))
                .logEnd();
    }

    Optional<Membership> membership() {
        return Optional.ofNullable(membership);
    }

    /** Whether the cluster has added it, and not removed it. */
    public boolean isVoting() {
        return !isRemoved && membership().filter(Membership::isAdded).isPresent();
    }

    synchronized boolean hasOwnData() throws IOException {
        return folder.hasOwnData();
    }

    ClusterSettings settings() {
        return settings;
    }

    String process() {
        return process;
    }

    String keyId() {
        return folder.keyId();
    }

    /** Notes why it has not joined; returns whether that is news. */
    boolean noteProblem(String why) {
        boolean isNews = !why.equals(problem);
        problem = why;
        return isNews;
    }

    /** While this is set the node has a problem, so no leader hands over to it. */
    void noteRecentStall(boolean isRecent) {
        hasStalledLately = isRecent;
    }

    /** Completes with the reason when only a restart can help. */
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    NodeStatus describe(boolean isReady, Optional<Stall> stall, String problemOfServices, Inventory inventory) {
        Optional<RaftMember> running = member();
        boolean isDiskFull = running.filter(RaftMember::isDiskFull).isPresent();
        Stream<String> problems = Stream.of(
                isDiskFull ? "its disk is nearly full" : "",
                problem,
                problemOfServices,
                stall.map(Stall::sentence).orElse(""),
                hasStalledLately ? "it has just given up the leadership or restarted its Raft" : "");
        return new NodeStatus(
                process,
                membership().map(one -> one.cluster().toString()).orElse(""),
                membership().map(Membership::name).orElse(""),
                settings.address().toString(),
                role(),
                running.map(RaftMember::term).orElse(0L),
                isReady,
                running.map(RaftMember::lastTransaction).orElse(0L),
                Versions.release(),
                settings.versionKnown(),
                running.map(RaftMember::version).orElse(0),
                problems.filter(one -> !one.isEmpty()).findFirst().orElse(""),
                stall.map(Stall::word).orElse(null),
                running.map(RaftMember::peers).orElse(List.of()).stream()
                        .map(peer -> new NodeStatus.Member(peer.name(), peer.address()))
                        .toList(),
                inventory);
    }

    private Role role() {
        if (isRemoved) {
            return Role.REMOVED;
        }
        if (!isVoting()) {
            return membership == null ? Role.WAITING : Role.JOINING;
        }
        return member().filter(one -> one.termLed().isPresent()).isPresent() ? Role.LEADER : Role.FOLLOWER;
    }

    /** The services must be closed. */
    @Override
    public synchronized void close() {
        closed = true;
        stopMember();
        folder.close();
    }
}
