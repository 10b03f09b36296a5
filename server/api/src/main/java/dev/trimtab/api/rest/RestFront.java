package dev.trimtab.api.rest;

import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.http.HttpsCertificate;
import dev.trimtab.api.rest.http.JettyProblems;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.cluster.Routing;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.ForwardedRequestCustomizer;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.handler.GracefulHandler;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.VirtualThreads;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP ports of a cluster's node: the public one, and the one for other nodes. They stay open when its role changes. A request is answered here
 * if this node leads, and forwarded if another one does. Otherwise it waits for a leader. Probes are always about this node.
 */
public final class RestFront implements AutoCloseable {
    /** Longer than any request waits for a backend. */
    static final Duration NODE_IDLE_TIMEOUT = Duration.ofMinutes(12);

    private static final Logger log = LoggerFactory.getLogger(RestFront.class);

    /** At a stop, running requests get as much time as gRPC's calls. */
    private static final Duration DRAIN_MAX = Duration.ofSeconds(2);

    private final GracefulHandler requests = new GracefulHandler();
    private final RestSettings settings;
    private final Routing routing;
    private final Handler commands;
    private final LeaderProxy proxy;
    private final Optional<HttpsCertificate> certificate;
    private final Server server;
    private final ServerConnector clients;
    private final ServerConnector nodes;
    private volatile @Nullable LocalLeader local;

    private RestFront(
            RestSettings settings, ClusterSettings cluster, ClusterTls tls, Routing routing, Handler commands) {
        this.settings = settings;
        this.routing = routing;
        this.commands = commands;
        this.proxy = new LeaderProxy(tls, routing);
        this.certificate = settings.tls().map(HttpsCertificate::new);
        var threads = new QueuedThreadPool();
        threads.setName("trimtab-http");
        threads.setVirtualThreadsExecutor(VirtualThreads.getDefaultVirtualThreadsExecutor());
        this.server = new Server(threads);
        this.clients = RestConnectors.forClients(
                server, RestConnectors.configure(new HttpConfiguration()), settings, certificate);
        this.nodes = forNodes(cluster, tls);
        server.addConnector(clients);
        server.addConnector(nodes);
        server.setErrorHandler(new JettyProblems());
        server.setHandler(requests);
        requests.setHandler(new Handler.Sequence(proxy, commands) {
            @Override
            public boolean handle(Request request, Response response, Callback callback) throws Exception {
                return route(request, response, callback);
            }

            @Override
            public InvocationType getInvocationType() {
                return InvocationType.BLOCKING;
            }
        });
    }

    private ServerConnector forNodes(ClusterSettings cluster, ClusterTls tls) {
        var ssl = new SslContextFactory.Server();
        ssl.setSslContext(tls.context());
        ssl.setNeedClientAuth(true);
        var forwarded = new ForwardedRequestCustomizer();
        forwarded.setForwardedOnly(true);
        forwarded.setForwardedHeader(LeaderProxy.FORWARDED);
        HttpConfiguration http = RestConnectors.configure(new HttpConfiguration());
        http.setRequestHeaderSize(RestConnectors.FORWARDED_HEADER_BYTES_MAX);
        http.addCustomizer(new SecureRequestCustomizer(false));
        http.addCustomizer(forwarded);
        http.addCustomizer((request, _) -> new Request.Wrapper(request) {
            // As the client's connection is, not as that between the nodes.
            @Override
            public boolean isSecure() {
                return "https".equals(getHttpURI().getScheme());
            }
        });
        var connector = new ServerConnector(server, ssl, new HttpConnectionFactory(http));
        connector.setHost(cluster.listen());
        connector.setPort(cluster.address().httpPort());
        connector.setIdleTimeout(NODE_IDLE_TIMEOUT.toMillis());
        return connector;
    }

    /**
     * Opens the ports.
     *
     * @param commands gets what arrives on the cluster port and is no forwarded request
     * @throws StartException when it cannot
     */
    public static RestFront start(
            RestSettings settings, ClusterSettings cluster, ClusterTls tls, Routing routing, Handler commands) {
        var front = new RestFront(settings, cluster, tls, routing, commands);
        try {
            open("REST", front.clients);
            open("the cluster's HTTP port", front.nodes);
            front.server.start();
            front.certificate.ifPresent(HttpsCertificate::start);
            return front;
        } catch (Exception e) {
            front.close();
            throw e instanceof StartException start
                    ? start
                    : new StartException("REST cannot start: " + e.getMessage(), e);
        }
    }

    private static void open(String name, ServerConnector connector) {
        try {
            connector.open();
        } catch (IOException e) {
            throw StartException.cannotListen(name, connector.getHost(), connector.getPort(), e);
        }
    }

    /** Answers with the leader's services, until the result is closed. */
    public AutoCloseable serve(Platform platform, List<? extends RestExtension> extensions) {
        var leader = new LocalLeader(RestServer.startWithoutPort(settings, platform, extensions));
        local = leader;
        return () -> {
            local = null;
            leader.close();
        };
    }

    private boolean route(Request request, Response response, Callback callback) throws Exception {
        boolean isFromNode = nodes.equals(request.getConnectionMetaData().getConnector());
        if (isFromNode && !request.getHeaders().contains(LeaderProxy.FORWARDED)) {
            return commands.handle(request, response, callback);
        }
        if (answerProbe(request, isFromNode, response, callback)) {
            return true;
        }
        Routing.Route route = routing.await(routing.deadline(), isFromNode);
        if (route instanceof Routing.Remote(NodeAddress leader)) {
            return proxy.forward(leader, request, response, callback);
        }
        LocalLeader services = route instanceof Routing.Local ? local : null;
        if (services == null || !services.handle(request, response, callback)) {
            JettyProblems.write(routing.noLeader(), request, response, callback);
        }
        return true;
    }

    /** A node that is ready has the health of the leader's controllers. */
    private boolean answerProbe(Request request, boolean isForwarded, Response response, Callback callback) {
        boolean isUp = routing.isReady();
        switch (String.valueOf(request.getHttpURI().getPath())) {
            case "/api/v1/live" -> isUp = true;
            case "/api/v1/ready" -> {}
            case "/api/v1/health" -> {
                if (isUp) {
                    return false;
                }
            }
            default -> {
                return false;
            }
        }
        if (!List.of("GET", "HEAD").contains(request.getMethod())) {
            return false;
        }
        response.setStatus(isUp ? 200 : 503);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, Media.JSON.type()).put(HttpHeader.CACHE_CONTROL, "no-store");
        var body = Json.object().put("status", isUp ? "up" : "down");
        if (!isUp) {
            body.put("reason", (isForwarded ? "its leader is not ready, and says: " : "") + routing.whyNotReady());
        }
        Content.Sink.write(response, true, body.toString(), callback);
        return true;
    }

    /** The public port. */
    public int port() {
        return clients.getLocalPort();
    }

    /** Takes no more requests, and lets those that run end. Cut off, a write would have an unknown outcome. */
    private void drain() {
        var _ = clients.shutdown();
        requests.shutdown()
                .copy()
                .completeOnTimeout(null, DRAIN_MAX.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    public void close() {
        drain();
        certificate.ifPresent(HttpsCertificate::close);
        try {
            server.stop();
        } catch (Exception e) {
            log.atWarn().setCause(e).log("the HTTP ports did not close cleanly");
        }
        clients.close();
        nodes.close();
    }
}
