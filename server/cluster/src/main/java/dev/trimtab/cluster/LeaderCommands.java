package dev.trimtab.cluster;

import dev.trimtab.access.audit.AuditCopier;
import dev.trimtab.access.identity.FirstAccounts;
import dev.trimtab.access.identity.LostPassword;
import dev.trimtab.cluster.CommandAudit.Attempt;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.store.keys.ExposedKeys;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.MemberStore;
import dev.trimtab.store.raft.RaftMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The leader's commands: add a member, remove one, and transfer the leadership. Thread-safe; one change at a time. */
final class LeaderCommands {
    private static final Logger log = LoggerFactory.getLogger(LeaderCommands.class);
    private static final int MEMBERS_MAX = 7;
    private static final Duration CONNECT_MAX = Duration.ofSeconds(10);

    private final LocalNode node;
    private final NodeServices services;
    private final ClusterView view;
    private final NodeClient client;
    private final CommandAudit audit;
    private final AuditCopier auditCopier;
    private final ReentrantLock changing = new ReentrantLock(true);

    LeaderCommands(
            LocalNode node,
            NodeServices services,
            ClusterView view,
            NodeClient client,
            CommandAudit audit,
            AuditCopier auditCopier) {
        this.node = node;
        this.services = services;
        this.view = view;
        this.client = client;
        this.audit = audit;
        this.auditCopier = auditCopier;
    }

    NodeCommand.Done run(NodeCommand.ForLeader command, Caller caller) throws IOException {
        return audit.run(caller, command, attempt -> carryOut(command, attempt));
    }

    private NodeCommand.Done carryOut(NodeCommand.ForLeader command, Attempt attempt) throws IOException {
        changing.lock();
        try {
            MemberStore leading = services.leading()
                    .orElseThrow(() -> new ClusterException("the leader has just changed: try again"));
            leading.store().confirmLeadership();
            RaftMember member = node.member().orElseThrow();
            return switch (command) {
                case NodeCommand.Admit admit -> admit(member, leading.store().keyring(), admit, attempt);
                case NodeCommand.Add add -> add(member, add, attempt);
                case NodeCommand.Remove remove -> remove(member, find(member, remove.member()), attempt);
                case NodeCommand.TransferLeader(String to) ->
                    transfer(to.isEmpty() ? successor(view.status()) : fit(find(member, to)), attempt);
                case NodeCommand.ResetPassword(String user) -> resetPassword(leading, user, attempt);
            };
        } finally {
            changing.unlock();
        }
    }

    private NodeCommand.Done admit(RaftMember member, Keyring keyring, NodeCommand.Admit asking, Attempt attempt)
            throws IOException {
        if (!asking.key().equals(node.keyId()) && !keyring.offeredKey().equals(Optional.of(asking.key()))) {
            throw new ClusterException("node " + asking.address()
                    + " has another data key than the cluster: give it the cluster's key file, as data-key");
        }
        if (asking.version() < member.version()) {
            throw new ClusterException("the cluster has version " + member.version() + ", and node " + asking.address()
                    + " knows only version " + asking.version() + ": upgrade that node");
        }
        if (!client.describePatiently(NodeAddress.parse(asking.address()))
                .process()
                .equals(asking.process())) {
            throw new ClusterException(
                    "another node answers at " + asking.address() + ": correct the setting cluster-address");
        }
        for (RaftMember.Peer earlier : member.peers()) {
            if (earlier.address().equals(asking.address())) {
                remove(member, earlier, attempt); // its disk was emptied
            }
        }
        requireRoom(member);
        return NodeCommand.Done.saying(member.cluster().toString());
    }

    private static void requireRoom(RaftMember member) {
        if (member.peers().size() >= MEMBERS_MAX) {
            throw new ClusterException("a cluster has at most " + MEMBERS_MAX + " members");
        }
    }

    private NodeCommand.Done add(RaftMember member, NodeCommand.Add asking, Attempt attempt) throws IOException {
        if (!asking.cluster().equals(member.cluster().toString())) {
            throw new ClusterException("node " + asking.address() + " is of another cluster");
        }
        var added = new RaftMember.Peer(asking.name(), asking.address());
        List<RaftMember.Peer> before = member.peers();
        if (!before.contains(added)) {
            requireRoom(member);
            member.changePeers(
                    before, Stream.concat(before.stream(), Stream.of(added)).toList());
            attempt.done("cluster add " + added.name() + " at " + added.address());
        }
        return NodeCommand.Done.saying(added.name() + " is a member");
    }

    private NodeCommand.Done remove(RaftMember member, RaftMember.Peer removed, Attempt attempt) throws IOException {
        ClusterStatus status = view.status();
        int left = status.nodes().size() - 1;
        if (left == 0) {
            throw new ClusterException(removed.name() + " is the only member, and cannot be removed");
        }
        long ready = status.nodes().stream()
                .filter(other -> other.ready() && !other.name().equals(removed.name()))
                .count();
        if (ready < ClusterStatus.majorityOf(left)) {
            throw new ClusterException("without " + removed.name() + ", only " + ready + " of " + left
                    + " members would be ready, which is no majority: first repair or remove those that are not");
        }
        if (removed.name().equals(member.name())) {
            ClusterStatus.Node next = successor(status);
            audit.run(attempt.caller(), new NodeCommand.TransferLeader(next.name()), step -> transfer(next, step));
            return client.relay(
                    NodeAddress.parse(next.address()), new NodeCommand.Remove(removed.name()), attempt.caller());
        }
        auditCopier.copyBeforeRemoval(removed.name());
        List<RaftMember.Peer> before = member.peers();
        member.changePeers(
                before, before.stream().filter(other -> !other.equals(removed)).toList());
        attempt.done("cluster remove " + removed.name());
        services.leading().ifPresent(LeaderCommands::noteExposedKeys);
        return NodeCommand.Done.saying(
                removed.name() + " is removed; the cluster has " + left + (left == 1 ? " member" : " members"));
    }

    /** The removed node may have been stolen. A full disk must not keep it in the cluster. */
    private static void noteExposedKeys(MemberStore leading) {
        try {
            new ExposedKeys(leading.store())
                    .add(leading.store().keyring().keyFile().ids(), ExposedKeys.Event.REMOVAL);
        } catch (FailureException e) {
            log.atWarn().setCause(e).log("the keys that the removed node had cannot be noted");
        }
    }

    /** Finds a member by its whole name, its name without the suffix, or its address. */
    private static RaftMember.Peer find(RaftMember member, String given) {
        List<RaftMember.Peer> found = member.peers().stream()
                .filter(peer -> peer.name().equals(given)
                        || peer.address().equals(given)
                        || peer.name()
                                .substring(0, peer.name().lastIndexOf('-'))
                                .equals(given))
                .toList();
        if (found.size() != 1) {
            throw new ClusterException((found.isEmpty() ? "no member is called '" : "several members are called '")
                    + given + "'; the members are "
                    + member.peers().stream().map(RaftMember.Peer::name).collect(Collectors.joining(", ")));
        }
        return found.getFirst();
    }

    /** A member that lacks something would hand the leadership back to a complete member at once. */
    private ClusterStatus.Node fit(RaftMember.Peer peer) {
        ClusterStatus status = view.status();
        ClusterStatus.Node named = status.nodes().stream()
                .filter(other -> other.name().equals(peer.name()) && other.ready())
                .findFirst()
                .orElseThrow(() -> new ClusterException(peer.name() + " is not ready, so it cannot lead"));
        if (named.role() != Role.LEADER && status.nodes().stream().anyMatch(other -> isPreferred(other, named))) {
            throw new ClusterException(named.name() + " lacks " + String.join(", ", named.lacks())
                    + ", and another member is complete: give it these first");
        }
        return named;
    }

    /** Whether the first member is complete and can lead, and the other lacks something. During an upgrade the older release comes first. */
    static boolean isPreferred(ClusterStatus.Node one, ClusterStatus.Node other) {
        return one.ready()
                && one.problem().isEmpty()
                && one.lacks().isEmpty()
                && !other.lacks().isEmpty()
                && one.version() <= other.version();
    }

    private ClusterStatus.Node successor(ClusterStatus status) {
        return findSuccessor(status).orElseThrow(() -> new ClusterException("no other member is ready to lead"));
    }

    /** A ready follower of the oldest version: it writes nothing that another member cannot read. Of those, the most complete one. */
    static Optional<ClusterStatus.Node> findSuccessor(ClusterStatus status) {
        return status.nodes().stream()
                .filter(other -> other.ready()
                        && other.role() == Role.FOLLOWER
                        && other.problem().isEmpty())
                .min(Comparator.comparingInt(ClusterStatus.Node::version)
                        .thenComparingInt(other -> other.lacks().size())
                        .thenComparingInt(other -> other.warnings().size())
                        .thenComparing(ClusterStatus.Node::transaction, Comparator.reverseOrder()));
    }

    /** Hands over without a command. */
    void handOver(ClusterStatus.Node to, String why) {
        log.atInfo()
                .addKeyValue("member", to.name())
                .addKeyValue("cause", why)
                .log("this node hands the leadership over");
        try {
            audit.run(Caller.SELF, new NodeCommand.TransferLeader(to.name()), attempt -> transfer(to, attempt));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a command is under way, such as one that waits for a new member to catch up. */
    boolean isBusy() {
        return changing.isLocked();
    }

    private NodeCommand.Done transfer(ClusterStatus.Node to, Attempt attempt) {
        RaftMember member = node.member().orElseThrow();
        if (to.name().equals(member.name())) {
            return NodeCommand.Done.saying(to.name() + " leads already");
        }
        prepare(to);
        services.resign(() -> {
            try {
                member.transferLeadership(
                        to.name(), node.settings().electionTimeout().multipliedBy(4));
            } catch (IOException e) {
                throw new ClusterException(to.name() + " has not become the leader: " + e.getMessage());
            }
            attempt.done("cluster transfer-leader " + to.name());
        });
        return NodeCommand.Done.saying(to.name() + " leads");
    }

    /**
     * A follower's connections may be dead. On a busy machine handshakes outlast an election, so they are made while writes go on. A successor
     * that stands still is refused here, before writes pause for it.
     */
    private void prepare(ClusterStatus.Node successor) {
        NodeAddress address = NodeAddress.parse(successor.address());
        try {
            var _ = client.send(address, new NodeCommand.Connect(), Boolean.class, CONNECT_MAX);
        } catch (ClusterException e) { // it is slow, or of an earlier release that does not know the command
            if (client.find(address).isEmpty()) {
                throw new ClusterException(successor.name() + " does not answer, so it cannot lead");
            }
            log.atDebug().addKeyValue("reason", e.getMessage()).log("the successor has not connected beforehand");
        }
    }

    private NodeCommand.Done resetPassword(MemberStore leading, String user, Attempt attempt) {
        FirstAccounts.ensure(leading.store());
        String password = LostPassword.replace(leading.store(), user);
        attempt.done("reset-password " + user);
        return NodeCommand.Done.saying(FirstAccounts.announcement(user, password));
    }
}
