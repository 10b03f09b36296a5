package dev.trimtab.cluster;

import dev.trimtab.access.audit.AuditCopier;
import dev.trimtab.access.audit.AuditFilter;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.raft.RaftMember;
import dev.trimtab.store.version.Versions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

/** Answers the {@link NodeCommand}s that arrive at this node's cluster port, where TLS has authenticated the sender. Thread-safe. */
public final class NodeCommands extends Handler.Abstract {

    private static final int BODY_BYTES_MAX = 64 << 10;
    /** Three times as long as a leader waits for the answer to a chunk of a snapshot. */
    private static final Duration TRANSFER_STALLED = Duration.ofSeconds(15);

    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration LOG_POLL = Duration.ofMillis(100);
    /** Longer than an election and the start of the leader's services. */
    private static final Duration LEADER_WAIT = Duration.ofSeconds(20);

    private final LocalNode node;
    private final Routing routing;
    private final ClusterView view;
    private final NodeClient client;
    private final Path auditFolder;
    private final Joining joining;
    private final LeaderCommands leader;
    private final Maintenance maintenance;
    private final Watchdog watchdog;
    private final CommandAudit audit;
    private final ClusterLog changes;
    private final Supplier<byte[]> supportBundle;

    public NodeCommands(
            LocalNode node,
            NodeServices services,
            Routing routing,
            ClusterView view,
            NodeClient client,
            AuditCopier auditCopier,
            Supplier<byte[]> supportBundle) {
        this.supportBundle = supportBundle;
        this.node = node;
        this.routing = routing;
        this.view = view;
        this.client = client;
        this.auditFolder = auditCopier.folder();
        this.joining = new Joining(node, services, routing, view, client);
        this.audit = new CommandAudit(services);
        this.changes = new ClusterLog(node.settings().electionTimeout());
        this.leader = new LeaderCommands(node, services, view, client, audit, auditCopier);
        this.maintenance = new Maintenance(node, services, view, joining, leader, client);
        this.watchdog = new Watchdog(node, services, routing, client);
    }

    /** The node's own periodic work. */
    public List<Controller> controllers() {
        return List.of(
                Periodic.onEveryNode("cluster-snapshots", POLL, maintenance::compact),
                Periodic.onEveryNode("cluster-lost-transactions", POLL, maintenance::findLostTransactions),
                Periodic.onEveryNode(
                        "cluster-failed-transfers",
                        TRANSFER_STALLED,
                        () -> node.member().ifPresent(RaftMember::deleteFailedTransfers)),
                Periodic.onEveryNode("cluster-watchdog", StallTimer.TICK, watchdog::check),
                Periodic.onEveryNode("cluster-restarts", StallTimer.TICK, watchdog::restartIfStuck),
                Periodic.onEveryNode("cluster-membership", POLL, maintenance::checkMembership),
                Periodic.onEveryNode(
                        "cluster-connections", POLL, () -> node.member().ifPresent(RaftMember::dropDeadConnections)),
                Periodic.onEveryNode(
                        "cluster-log", LOG_POLL, () -> node.member().ifPresent(changes::check)),
                Periodic.onEveryNode("cluster-leader", POLL, maintenance::checkLeader));
    }

    /** Hands over before the node stops, if it leads and another member can. The cluster then needs no election timeout. */
    public void handOver() {
        node.member()
                .filter(member -> member.termLed().isPresent())
                .ifPresent(member -> new OrderlyStop(member, routing, client, leader).handOver(view));
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws IOException {
        byte[] body;
        try (InputStream in = Content.Source.asInputStream(request)) {
            body = in.readNBytes(BODY_BYTES_MAX);
        }
        request.addIdleTimeoutListener(_ -> false); // a node may take minutes to catch up
        String answer;
        try {
            boolean isRelayed = Boolean.parseBoolean(request.getHeaders().get(NodeClient.RELAYED));
            answer = NodeClient.JSON.writeValueAsString(run(read(body), Caller.of(request), isRelayed));
        } catch (ClusterException | FailureException | StartException | IllegalArgumentException | IOException e) {
            response.setStatus(409);
            answer = String.valueOf(e.getMessage());
        }
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, "text/plain; charset=utf-8");
        Content.Sink.write(response, true, answer, callback);
        return true;
    }

    private NodeCommand read(byte[] body) {
        try {
            return NodeClient.JSON.readValue(body, NodeCommand.class);
        } catch (IOException _) {
            throw new ClusterException("node " + node.settings().address()
                    + " does not know this command; it is of release " + Versions.release());
        }
    }

    private Object run(NodeCommand command, Caller caller, boolean isRelayed) throws IOException {
        return switch (command) {
            case NodeCommand.Describe _ -> view.self();
            case NodeCommand.Status _ -> view.status();
            case NodeCommand.SupportBundle _ -> supportBundle.get();
            case NodeCommand.Connect _ ->
                node.member().filter(NodeCommands::connect).isPresent();
            case NodeCommand.Serves _ ->
                routing.await(System.nanoTime() + POLL.toNanos(), true) instanceof Routing.Local;
            case NodeCommand.LogEnd _ -> node.logEnd();
            case NodeCommand.Init init -> audit.run(caller, command, attempt -> joining.init(init, attempt));
            case NodeCommand.Join(String through) -> audit.run(caller, command, attempt -> join(through, attempt));
            case NodeCommand.Recover _ -> audit.run(caller, command, joining::recover);
            case NodeCommand.SearchAudit(AuditFilter filter) -> filter.search(auditFolder);
            case NodeCommand.OfferAudit offer -> AuditNodes.offer(offer, view.self(), auditFolder);
            case NodeCommand.ReadAudit(var place) -> place.read(auditFolder);
            case NodeCommand.ForLeader forLeader -> atLeader(forLeader, caller, isRelayed);
        };
    }

    private static boolean connect(RaftMember member) {
        List<RaftMember.Peer> others = member.peers().stream()
                .filter(peer -> !peer.name().equals(member.name()))
                .toList();
        return !NodeClient.askAll(others, member::connect).contains(false);
    }

    private NodeCommand.Done join(String through, CommandAudit.Attempt attempt) throws IOException {
        boolean wasMember = node.isVoting();
        NodeCommand.Done done = joining.join(NodeAddress.parse(through));
        if (!wasMember) {
            attempt.done("cluster join " + through);
        }
        return done;
    }

    private NodeCommand.Done atLeader(NodeCommand.ForLeader command, Caller caller, boolean isRelayed)
            throws IOException {
        if (!node.isVoting()) {
            return refuse(command, caller, "node " + node.settings().address() + " is no member of a cluster");
        }
        return switch (routing.await(System.nanoTime() + LEADER_WAIT.toNanos(), isRelayed)) {
            case Routing.Local _ -> leader.run(command, caller);
            case Routing.Remote(NodeAddress other) -> client.relay(other, command, caller);
            case Routing.None _ ->
                refuse(command, caller, "the cluster has no leader now: see 'trimtab cluster status'");
        };
    }

    private NodeCommand.Done refuse(NodeCommand command, Caller caller, String why) throws IOException {
        return audit.run(caller, command, _ -> {
            throw new ClusterException(why);
        });
    }
}
