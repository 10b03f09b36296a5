package dev.trimtab.api.cluster;

import dev.trimtab.api.cluster.status.ClusterStatus;
import dev.trimtab.api.cluster.status.Role;
import dev.trimtab.api.identity.FirstAccounts;
import dev.trimtab.api.identity.LostPassword;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.MemberStore;
import dev.trimtab.store.raft.RaftMember;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What the leader does to its cluster: it adds and removes members, and hands over. Thread-safe; one change at a time. */
final class LeaderCommands {
    private static final int MEMBERS_MAX = 7;

    private final LocalNode node;
    private final NodeServices services;
    private final ClusterView view;
    private final NodeClient client;
    private final ReentrantLock changing = new ReentrantLock(true);

    LeaderCommands(LocalNode node, NodeServices services, ClusterView view, NodeClient client) {
        this.node = node;
        this.services = services;
        this.view = view;
        this.client = client;
    }

    NodeCommand.Done run(NodeCommand.ForLeader command) throws IOException {
        changing.lock();
        try {
            MemberStore leading = services.leading()
                    .orElseThrow(() -> new ClusterException("the leader has just changed: try again"));
            leading.store().confirmLeadership();
            RaftMember member = node.member().orElseThrow();
            return switch (command) {
                case NodeCommand.Admit admit -> admit(member, admit);
                case NodeCommand.Add add -> add(member, add);
                case NodeCommand.Remove remove -> remove(member, find(member, remove.member()));
                case NodeCommand.TransferLeader(String to) ->
                    transfer(to.isEmpty() ? successor(view.status()) : ready(find(member, to)));
                case NodeCommand.ResetPassword(String user) -> resetPassword(leading, user);
            };
        } finally {
            changing.unlock();
        }
    }

    private NodeCommand.Done admit(RaftMember member, NodeCommand.Admit asking) throws IOException {
        if (!asking.key().equals(node.keyId())) {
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
                remove(member, earlier); // its disk was emptied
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

    private NodeCommand.Done add(RaftMember member, NodeCommand.Add asking) throws IOException {
        if (!asking.cluster().equals(member.cluster().toString())) {
            throw new ClusterException("node " + asking.address() + " is of another cluster");
        }
        var added = new RaftMember.Peer(asking.name(), asking.address());
        List<RaftMember.Peer> before = member.peers();
        if (!before.contains(added)) {
            requireRoom(member);
            member.changePeers(
                    before, Stream.concat(before.stream(), Stream.of(added)).toList());
            services.audit("cluster add " + added.name() + " at " + added.address());
        }
        return NodeCommand.Done.saying(added.name() + " is a member");
    }

    private NodeCommand.Done remove(RaftMember member, RaftMember.Peer removed) throws IOException {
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
            transfer(next);
            return client.relay(NodeAddress.parse(next.address()), new NodeCommand.Remove(removed.name()));
        }
        List<RaftMember.Peer> before = member.peers();
        member.changePeers(
                before, before.stream().filter(other -> !other.equals(removed)).toList());
        services.audit("cluster remove " + removed.name());
        return NodeCommand.Done.saying(
                removed.name() + " is removed; the cluster has " + left + (left == 1 ? " member" : " members"));
    }

    /** By its whole name, its name without the suffix, or its address. */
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

    private ClusterStatus.Node ready(RaftMember.Peer peer) {
        return view.status().nodes().stream()
                .filter(other -> other.name().equals(peer.name()) && other.ready())
                .findFirst()
                .orElseThrow(() -> new ClusterException(peer.name() + " is not ready, so it cannot lead"));
    }

    private ClusterStatus.Node successor(ClusterStatus status) {
        return findSuccessor(status).orElseThrow(() -> new ClusterException("no other member is ready to lead"));
    }

    /** A ready follower of the oldest version: it writes nothing that another member cannot read. */
    Optional<ClusterStatus.Node> findSuccessor(ClusterStatus status) {
        return status.nodes().stream()
                .filter(other -> other.ready()
                        && other.role() == Role.FOLLOWER
                        && other.problem().isEmpty())
                .min(Comparator.comparingInt(ClusterStatus.Node::version)
                        .thenComparing(ClusterStatus.Node::transaction, Comparator.reverseOrder()));
    }

    NodeCommand.Done transfer(ClusterStatus.Node to) {
        RaftMember member = node.member().orElseThrow();
        if (to.name().equals(member.name())) {
            return NodeCommand.Done.saying(to.name() + " leads already");
        }
        services.audit("cluster transfer-leader " + to.name());
        services.resign(() -> {
            try {
                member.transferLeadership(
                        to.name(), node.settings().electionTimeout().multipliedBy(4));
            } catch (IOException e) {
                throw new ClusterException(to.name() + " has not become the leader: " + e.getMessage());
            }
        });
        return NodeCommand.Done.saying(to.name() + " leads");
    }

    private NodeCommand.Done resetPassword(MemberStore leading, String user) {
        FirstAccounts.ensure(leading.store());
        String password = LostPassword.replace(leading.store(), user);
        services.audit("reset-password " + user);
        return NodeCommand.Done.saying(FirstAccounts.announcement(user, password));
    }
}
