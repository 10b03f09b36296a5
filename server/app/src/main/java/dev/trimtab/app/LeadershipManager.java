package dev.trimtab.app;

import dev.trimtab.access.audit.AuditLog;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.cluster.LocalNode;
import dev.trimtab.cluster.NodeServices;
import dev.trimtab.cluster.Routing;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.runtime.CloseStack;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.keys.NodeKeys;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.MemberStore;
import dev.trimtab.store.raft.RaftMember;
import dev.trimtab.store.raft.WorkMeter;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs on a node of a cluster what its role asks for: a {@link Standby} as soon as it has caught up, and {@link Services} on top of it while it
 * leads. When its term is over, both are closed, and a new standby begins. Thread-safe.
 */
final class LeadershipManager implements NodeServices, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(LeadershipManager.class);

    private static final Duration RETRY = Duration.ofSeconds(2);

    private final ServerConfig config;
    private final LocalNode node;
    private final Routing routing;
    private final Leader leader;
    private final Clock clock = Clock.systemUTC();
    /** Held while services start or close. */
    private final ReentrantLock changing = new ReentrantLock(true);

    private final WorkMeter work = new WorkMeter();

    private @Nullable Loading next;
    private volatile @Nullable Running running;
    private final AtomicReference<@Nullable Farewell> farewell = new AtomicReference<>();
    private volatile boolean isServing;
    private volatile String problem = "";
    private long retryAt = System.nanoTime();
    private volatile boolean closed;

    /** Starts the leader's services and puts them behind the node's ports. */
    @FunctionalInterface
    interface Leader {
        /**
         * What it starts goes into {@code parts}.
         *
         * @param whenOver takes what has to run as soon as the term is over. That must not wait for the disk, and so not log either
         */
        void start(Standby standby, String member, CloseStack parts, Consumer<Runnable> whenOver) throws IOException;
    }

    /** @param termAtStart that which this member led when the standby began; 0 if it did not */
    private record Running(RaftMember member, MemberStore store, Standby standby, long termAtStart, CloseStack parts) {}

    /** Closing the services may wait for a disk that hangs, so this does not depend on it. */
    private record Farewell(MemberStore store, Runnable work) {}

    LeadershipManager(ServerConfig config, LocalNode node, Routing routing, Leader leader) {
        this.config = config;
        this.node = node;
        this.routing = routing;
        this.leader = leader;
        this.next = new Loading(config, clock);
    }

    /** Waits for what loads without a store; throws {@link StartException} for a wrong setting or model. */
    void checkSettings() {
        Loading loading = Objects.requireNonNull(next);
        loading.models();
        loading.authorizer();
        loading.provider();
    }

    /** Tells the ports where requests go, and lets go of the devices when the term is over. Never waits for services that start or close. */
    synchronized void route() {
        Farewell due = farewell.get();
        if (due != null && due.store().isOver() && farewell.compareAndSet(due, null)) {
            due.work().run();
        }
        RaftMember member = node.member().filter(_ -> node.isVoting()).orElse(null);
        Running now = running;
        if (member == null) {
            routing.set(new Routing.None(), false);
        } else if (isServing && now != null && !now.store().isOver()) {
            routing.set(new Routing.Local(), now.standby().supervisor().isReady());
        } else {
            Optional<RaftMember.Peer> known = member.leader();
            routing.set(
                    known.filter(peer -> !peer.name().equals(member.name()))
                            .<Routing.Route>map(peer -> new Routing.Remote(NodeAddress.parse(peer.address())))
                            .orElseGet(Routing.None::new),
                    now != null && member.isUpToDate());
        }
    }

    /** The node is about to stop: what runs goes on, and nothing new starts. */
    void startNoMore() {
        closed = true;
    }

    /** Starts or closes what the role asks for now. */
    void follow() {
        changing.lock();
        try {
            Running now = running;
            if (now != null && now.store().isOver()) {
                work.begin();
                stop();
            } else if (!closed && System.nanoTime() - retryAt >= 0) {
                advance(now);
            }
        } catch (IOException | RuntimeException e) {
            failed(e);
        } finally {
            work.end();
            changing.unlock();
        }
    }

    private void advance(@Nullable Running now) throws IOException {
        if (now == null) {
            RaftMember member = node.member().filter(RaftMember::isUpToDate).orElse(null);
            MemberStore store = member == null ? null : member.openStore().orElse(null);
            if (member != null && store != null) {
                standBy(member, store);
            }
        } else if (!isServing) {
            OptionalLong term = now.member().termLed();
            if (term.isPresent()) {
                lead(now, term.getAsLong());
            }
        }
    }

    private void standBy(RaftMember member, MemberStore store) throws IOException {
        work.begin();
        var parts = new CloseStack();
        try {
            parts.keep(store.store());
            Loading loading = parts.keep(next == null ? new Loading(config, clock) : next);
            next = null;
            long term = member.termLed().orElse(0);
            Standby standby = parts.keep(new Standby(config, loading, store.store(), clock));
            standby.startControllers();
            standby.startFollowing();
            running = new Running(member, store, standby, term, parts);
            problem = "";
        } catch (IOException | RuntimeException e) {
            parts.close();
            throw e;
        }
    }

    private void lead(Running now, long term) throws IOException {
        work.begin();
        long began = System.nanoTime();
        now.standby().transactions().awaitLog();
        if (now.termAtStart() != term && !now.standby().knowsWhatBackendsHold()) {
            stop();
            return;
        }
        now.store().lead(term);
        leader.start(
                now.standby(), now.member().name(), now.parts(), last -> farewell.set(new Farewell(now.store(), last)));
        isServing = true;
        route();
        log.atInfo()
                .addKeyValue("member", now.member().name())
                .addKeyValue("term", term)
                .addKeyValue("ms", (System.nanoTime() - began) / 1_000_000)
                .log("this node leads the cluster");
    }

    /** A leader that cannot serve must not keep another one from being elected. */
    private void failed(Exception reason) {
        Running now = running;
        boolean isDeposed = now != null && now.store().isOver();
        stop();
        if (isDeposed) {
            return;
        }
        problem = "its services cannot start: " + reason.getMessage();
        retryAt = System.nanoTime() + RETRY.toNanos();
        log.atError().setCause(reason).log("the services of this node cannot start; it tries again");
        node.member().ifPresent(RaftMember::stepDown);
    }

    private void stop() {
        Running now = running;
        if (now != null) {
            if (isServing) {
                log.atInfo().addKeyValue("member", now.member().name()).log("this node no longer leads the cluster");
            }
            isServing = false;
            running = null;
            route();
            now.store().resign();
            now.parts().close();
        }
    }

    /** Empty without a standby. */
    Optional<NodeKeys> keys() {
        return Optional.ofNullable(running).map(now -> now.standby().keys());
    }

    @Override
    public String problem() {
        return problem;
    }

    @Override
    public long effort() {
        return work.reading();
    }

    @Override
    public Optional<MemberStore> leading() {
        return Optional.ofNullable(running).filter(_ -> isServing).map(Running::store);
    }

    @Override
    public void resign(Runnable transfer) {
        changing.lock();
        try {
            leading().ifPresent(MemberStore::resign);
            route();
            transfer.run();
        } finally {
            changing.unlock();
        }
    }

    @Override
    public void whileClosed(Runnable work) {
        changing.lock();
        try {
            stop();
            work.run();
        } finally {
            changing.unlock();
        }
    }

    @Override
    public void audit(AuditEvent event) {
        changing.lock();
        try {
            Running now = running;
            if (now == null) {
                AuditLog.append(config.data().resolve("audit"), config.audit(), event);
            } else {
                now.standby().audit().record(event);
            }
        } catch (IOException e) {
            log.atError().setCause(e).log("the audit log cannot be written");
        } finally {
            changing.unlock();
        }
    }

    @Override
    public void close() {
        whileClosed(() -> {
            closed = true;
            if (next != null) {
                next.close();
            }
        });
    }
}
