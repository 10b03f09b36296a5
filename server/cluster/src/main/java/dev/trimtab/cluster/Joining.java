package dev.trimtab.cluster;

import dev.trimtab.access.identity.FirstAccounts;
import dev.trimtab.cluster.status.ClusterStatus;
import dev.trimtab.cluster.status.NodeStatus;
import dev.trimtab.cluster.status.Role;
import dev.trimtab.store.node.NodeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/** The ways in which this node gets into a cluster: it creates one, joins one, or recovers its own. Thread-safe; one at a time. */
final class Joining {
    private static final int GIVEN_PASSWORD_MIN = 16;
    private static final int GIVEN_PASSWORD_MAX = 256;
    private static final Duration LEAD_MAX = Duration.ofMinutes(10);

    private final LocalNode node;
    private final NodeServices services;
    private final Routing routing;
    private final ClusterView view;
    private final NodeClient client;

    Joining(LocalNode node, NodeServices services, Routing routing, ClusterView view, NodeClient client) {
        this.node = node;
        this.services = services;
        this.routing = routing;
        this.view = view;
        this.client = client;
    }

    synchronized NodeCommand.Done init(NodeCommand.Init command, CommandAudit.Attempt attempt) throws IOException {
        String given = command.password();
        if (given != null && (given.length() < GIVEN_PASSWORD_MIN || given.length() > GIVEN_PASSWORD_MAX)) {
            throw new ClusterException(
                    "the first password has " + GIVEN_PASSWORD_MIN + " to " + GIVEN_PASSWORD_MAX + " characters");
        }
        Optional<String> existing = node.membership()
                .map(known -> "this node is a member of cluster " + known.cluster() + " already")
                .or(() -> membersToJoin().stream()
                        .findFirst()
                        .map(other -> "cluster " + other.cluster() + " exists already, at " + other.address()));
        if (existing.isPresent() && !command.ifMissing()) {
            throw new ClusterException(existing.get());
        }
        List<String> lines = new ArrayList<>();
        if (existing.isPresent()) {
            lines.add(existing.get());
        } else {
            node.createCluster();
            attempt.done("cluster init");
            awaitLeading();
            NodeStatus self = view.self();
            lines.add("cluster " + self.cluster() + " is created, with " + self.name() + " as its first member");
        }
        String password = given == null ? FirstAccounts.randomPassword() : given;
        if (services.leading()
                .filter(leading -> FirstAccounts.ensure(leading.store(), password))
                .isPresent()) {
            lines.add(
                    given == null
                            ? FirstAccounts.announcement("admin", password)
                            : "user admin is made, with the password from the file");
        }
        return new NodeCommand.Done(lines);
    }

    private void awaitLeading() {
        if (!(routing.await(System.nanoTime() + LEAD_MAX.toNanos(), true) instanceof Routing.Local)) {
            throw new ClusterException(
                    "the cluster is created, but this node does not serve yet: " + services.problem());
        }
    }

    /** Those of the setting {@code cluster-join} that are members of a cluster now. */
    private List<NodeStatus> membersToJoin() {
        List<NodeAddress> others = node.settings().join().stream()
                .filter(address -> !address.equals(node.settings().address()))
                .toList();
        return NodeClient.askAll(others, client::find).stream()
                .flatMap(Optional::stream)
                .filter(other -> other.role() == Role.LEADER || other.role() == Role.FOLLOWER)
                .toList();
    }

    /** Joins through the setting {@code cluster-join}, if a cluster exists there. */
    synchronized void joinBySetting() throws IOException {
        if (view.self().role() == Role.WAITING || view.self().role() == Role.JOINING) {
            Optional<NodeStatus> member =
                    membersToJoin().stream().filter(NodeStatus::ready).findFirst();
            if (member.isPresent()) {
                join(NodeAddress.parse(member.get().address()));
            }
        }
    }

    synchronized NodeCommand.Done join(NodeAddress through) throws IOException {
        String cluster = client.describePatiently(through).cluster();
        if (cluster.isEmpty()) {
            throw new ClusterException("node " + through + " is in no cluster: create one with 'trimtab cluster init'");
        }
        if (node.membership().isEmpty()) {
            begin(through);
        }
        NodeStatus self = view.self();
        if (!self.cluster().equals(cluster)) {
            throw new ClusterException("this node is of cluster " + self.cluster() + ", and " + through
                    + " is of another one: only a node with an empty data folder can join");
        }
        if (self.role() == Role.REMOVED) {
            throw new ClusterException("this node cannot join: " + self.problem());
        }
        if (self.role() == Role.JOINING) {
            var add = new NodeCommand.Add(cluster, self.name(), self.address());
            client.send(through, add, NodeCommand.Done.class, NodeClient.SLOW);
            node.markAdded();
        }
        return NodeCommand.Done.saying(self.name() + " is a member of cluster " + cluster);
    }

    /** Raft starts only after the leader has removed an earlier member at this address: Ratis would take its messages for this one's. */
    private void begin(NodeAddress through) throws IOException {
        if (node.hasOwnData()) {
            throw new ClusterException("this node has data of its own, which joining would lose: empty its data folder,"
                    + " or create a cluster from it with 'trimtab cluster init'");
        }
        var admit = new NodeCommand.Admit(
                node.process(),
                node.settings().address().toString(),
                node.keyId(),
                node.settings().versionKnown());
        NodeCommand.Done admitted = client.send(through, admit, NodeCommand.Done.class, NodeClient.SLOW);
        node.beginJoining(UUID.fromString(admitted.lines().getFirst()));
    }

    synchronized NodeCommand.Done recover(CommandAudit.Attempt attempt) {
        if (!node.isVoting()) {
            throw new ClusterException("this node is no member of a cluster, so it has nothing to recover");
        }
        ClusterStatus status = view.status();
        if (status.reachable().size() >= status.quorum()) {
            throw new ClusterException(
                    status.reachable().size() + " of " + status.nodes().size()
                            + " members answer, which is a majority: remove the others with 'trimtab cluster remove'");
        }
        var survivors = new Survivors(client, status);
        survivors.requireNoneNewerThan(node.logEnd());
        services.whileClosed(() -> {
            try {
                node.recover();
            } catch (IOException e) {
                throw new ClusterException("nothing was recovered: " + e.getMessage());
            }
        });
        attempt.done("cluster recover");
        awaitLeading();
        NodeStatus self = view.self();
        return new NodeCommand.Done(List.of(
                self.name() + " is the only member of the new cluster " + self.cluster() + ", at transaction "
                        + self.transaction(),
                "what only these members had is missing, so keep a copy of any data folder that they still have: "
                        + survivors.silent().stream()
                                .map(ClusterStatus.Node::address)
                                .collect(Collectors.joining(", ")),
                "as after a restore, all logins have ended, and the numbers of transactions have a gap",
                "empty the data folders of all other nodes before they start again, and let them join"));
    }
}
