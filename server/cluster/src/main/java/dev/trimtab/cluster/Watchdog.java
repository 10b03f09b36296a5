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
 * says so and waits. One thread checks, and never waits for the disk or the log. Another one restarts. Source: ADR 158.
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
    private final DiskProbe disk;
    private long heedsTermsFrom = System.nanoTime();

    Watchdog(LocalNode node, NodeServices services, Routing routing, NodeClient client) {
        this.node = node;
        this.services = services;
        this.routing = routing;
        this.contacts = new Contacts(client, node.settings().electionTimeout());
        this.timer = new StallTimer(node.settings().electionTimeout());
        this.disk = new DiskProbe(node.settings().electionTimeout());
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
        boolean diskHangs = disk.observe(member.probeFile(), member.progress());
        if (member.isElected() && member.isRunning()) {
            checkLeader(member, others, diskHangs);
        } else {
            checkFollower(member, others.stream().findFirst(), diskHangs);
        }
        node.noteRecentStall(timer.hasFailedLately());
    }

    private void checkLeader(RaftMember member, List<NodeStatus> others, boolean diskHangs) {
        int majority = ClusterStatus.majorityOf(member.peers().size());
        long cutOff = others.stream()
                .filter(other -> other.has(Stall.CUT_OFF) && other.term() == member.term())
                .count();
        if (diskHangs || cutOff >= majority) { // whatever computes meanwhile does not help
            timer.observe(diskHangs ? Stall.DISK : Stall.UNREACHABLE, 0, false);
        } else if (member.hasWork()) {
            timer.observe(Stall.NO_COMMIT, member.progress() + member.effort(), true);
        } else {
            timer.observe(services.leading().isEmpty() ? Stall.NOT_SERVING : null, services.effort(), true);
        }
        report(timer.stall());
        if (timer.isOverdue() && canOthersLead(others, diskHangs ? majority : majority - 1)) {
            remedy(timer.stall().orElseThrow(), "this node gives up the leadership");
            detach(member::stepDown);
        } else if (others.stream().anyMatch(other -> other.term() > member.term())
                && System.nanoTime() - heedsTermsFrom >= 0) {
            heedsTermsFrom = System.nanoTime() + HIGHER_TERM_PAUSE.toNanos();
            detach(() -> log.atInfo().log("a member has a higher term, so this node steps down"));
            detach(member::stepDown);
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

    private void checkFollower(RaftMember member, Optional<NodeStatus> leader, boolean diskHangs) {
        Stall waitsFor = diskHangs ? Stall.DISK : waitsFor(member, leader);
        boolean isLeaderStalled = leader.filter(one -> one.stall() != null).isPresent();
        long progress = waitsFor == Stall.BEHIND ? member.progress() + member.effort() + services.effort() : 0;
        timer.observe(waitsFor, progress, leader.isPresent() && !isLeaderStalled);
        boolean isCutOff = member.leader().filter(contacts::isSilent).isPresent();
        report(timer.stall().or(() -> Optional.of(Stall.CUT_OFF).filter(_ -> isCutOff)));
        if (timer.isOverdue() && (waitsFor == Stall.RAFT_STOPPED || (waitsFor == Stall.BEHIND && !isLeaderStalled))) {
            remedy(waitsFor, "this node restarts its Raft");
            stuck.set(member);
        }
    }

    private @Nullable Stall waitsFor(RaftMember member, Optional<NodeStatus> leader) {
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
        detach(() -> log.atWarn().addKeyValue("kind", stall.word()).log(sentence));
        timer.fail();
    }

    private void report(Optional<Stall> stall) {
        if (!stall.equals(routing.stall())) {
            routing.setStall(stall.orElse(null));
            stall.ifPresent(cause -> detach(() -> log.atWarn()
                    .addKeyValue("kind", cause.word())
                    .addKeyValue("reason", cause.sentence())
                    .log("this node is stalled")));
        }
    }

    /** The log may be on the disk that hangs, and Ratis may not answer. */
    private static void detach(Runnable step) {
        Thread.ofPlatform().daemon().name("trimtab-watchdog-step").start(step);
    }

    /** Restarts a Raft that {@link #check} has found stuck. */
    void restartIfStuck() {
        RaftMember member = stuck.getAndSet(null);
        if (member != null && !node.failure().isDone()) {
            services.whileClosed(() -> node.restart(member));
        }
    }
}
