package dev.trimtab.cluster;

import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.cluster.status.Stall;
import dev.trimtab.store.raft.RaftMember;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches this member's progress. A stalled leader steps down, a stalled follower restarts its Raft, and one that is cut off or whose disk hangs
 * says so and waits. One thread checks, and never waits for the disk. Another one restarts. Source: ADR 158.
 */
final class Watchdog {
    private static final Logger log = LoggerFactory.getLogger(Watchdog.class);
    private static final Duration HIGHER_TERM_PAUSE = Duration.ofMinutes(1);

    private final AtomicReference<@Nullable RaftMember> stuck = new AtomicReference<>();
    private final LocalNode node;
    private final NodeServices services;
    private final Routing routing;
    private final Contacts contacts;
    private final StallTimer timer;
    private long heedsTermsFrom = System.nanoTime();

    Watchdog(LocalNode node, NodeServices services, Routing routing, NodeClient client) {
        this.node = node;
        this.services = services;
        this.routing = routing;
        this.contacts = new Contacts(client, node.settings().electionTimeout());
        this.timer = new StallTimer(node.settings().electionTimeout());
    }

    /** Is called once in each {@link StallTimer#TICK}. */
    void check() {
        RaftMember member = node.member().orElse(null);
        if (member == null) {
            boolean isRestarting = node.isVoting() && timer.hasFailedLately();
            report(isRestarting ? Optional.of(Stall.RAFT_STOPPED) : Optional.empty());
            return;
        }
        List<NodeStatus> others = contacts.poll(member);
        if (member.isElected() && member.isRunning()) {
            checkLeader(member, others);
        } else {
            checkFollower(member, others.stream().findFirst());
        }
        if (timer.isSuspect()) {
            member.disk().start();
        }
        node.noteRecentStall(timer.hasFailedLately());
    }

    private void checkLeader(RaftMember member, List<NodeStatus> others) {
        int majority = ClusterStatus.majorityOf(member.peers().size());
        if (others.stream().filter(other -> other.has(Stall.CUT_OFF)).count() >= majority) {
            timer.observe(Stall.UNREACHABLE, 0, false);
        } else if (member.hasWork()) {
            timer.observe(Stall.NO_COMMIT, member.progress(), true);
        } else {
            timer.observe(services.leading().isEmpty() ? Stall.NOT_SERVING : null, services.progress(), true);
        }
        boolean diskHangs = member.disk().hangs();
        report(diskHangs ? Optional.of(Stall.DISK) : timer.stall());
        if (timer.isOverdue() && canOthersLead(others, diskHangs ? majority : majority - 1)) {
            remedy(timer.stall().orElseThrow(), "this node gives up the leadership");
            member.stepDown();
        } else if (others.stream().anyMatch(other -> other.term() > member.term())
                && System.nanoTime() - heedsTermsFrom >= 0) {
            heedsTermsFrom = System.nanoTime() + HIGHER_TERM_PAUSE.toNanos();
            log.atInfo().log("a member has a higher term, so this node steps down");
            member.stepDown();
        }
    }

    /** If the others are as slow as this member, an election would only make it worse. */
    private boolean canOthersLead(List<NodeStatus> others, int votesNeeded) {
        List<NodeStatus> voters = others.stream()
                .filter(other -> !other.has(Stall.DISK) && !other.has(Stall.RAFT_STOPPED))
                .toList();
        boolean needsStandby = timer.stall().equals(Optional.of(Stall.NOT_SERVING));
        return voters.size() >= votesNeeded && voters.stream().anyMatch(other -> other.ready() || !needsStandby);
    }

    private void checkFollower(RaftMember member, Optional<NodeStatus> leader) {
        Stall waitsFor = waitsFor(member, leader);
        boolean isLeaderStalled = leader.filter(one -> one.stall() != null).isPresent();
        long progress = waitsFor == Stall.BEHIND ? member.progress() + services.progress() : 0;
        timer.observe(waitsFor, progress, leader.isPresent() && !isLeaderStalled);
        boolean isCutOff = member.leader().filter(contacts::isSilent).isPresent();
        report(
                waitsFor == Stall.DISK
                        ? Optional.of(Stall.DISK)
                        : timer.stall().or(() -> Optional.of(Stall.CUT_OFF).filter(_ -> isCutOff)));
        if (timer.isOverdue() && (waitsFor == Stall.RAFT_STOPPED || (waitsFor == Stall.BEHIND && !isLeaderStalled))) {
            remedy(waitsFor, "this node restarts its Raft");
            stuck.set(member);
        }
    }

    private @Nullable Stall waitsFor(RaftMember member, Optional<NodeStatus> leader) {
        if (member.disk().hangs()) {
            return Stall.DISK;
        }
        if (!member.isRunning()) {
            return Stall.RAFT_STOPPED;
        }
        if (member.hasWork()
                || leader.filter(one -> one.transaction() > member.lastTransaction())
                        .isPresent()) {
            return Stall.BEHIND;
        }
        return member.leader().isEmpty() && node.isVoting() ? Stall.NO_LEADER : null;
    }

    private void remedy(Stall stall, String sentence) {
        log.atWarn().addKeyValue("kind", stall.word()).log(sentence);
        timer.fail();
    }

    private void report(Optional<Stall> stall) {
        if (!stall.equals(routing.stall())) {
            routing.setStall(stall.orElse(null));
            stall.ifPresent(cause -> log.atWarn()
                    .addKeyValue("kind", cause.word())
                    .addKeyValue("reason", cause.sentence())
                    .log("this node is stalled"));
        }
    }

    /** Restarts a Raft that {@link #check} has found stuck. */
    void restartIfStuck() {
        RaftMember member = stuck.getAndSet(null);
        if (member != null && !node.failure().isDone()) {
            services.whileClosed(() -> node.restart(member));
        }
    }
}
