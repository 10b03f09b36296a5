package dev.trimtab.api.rest;

import dev.trimtab.api.rest.http.JettyProblems;
import dev.trimtab.cluster.Routing;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.eclipse.jetty.client.Destination;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Origin;
import org.eclipse.jetty.client.transport.HttpClientTransportOverHTTP;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.proxy.ProxyHandler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.HostPort;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/** Forwards HTTP requests to the leader's cluster port, and streams the answers back. */
final class LeaderProxy extends ProxyHandler {
    /** Says for whom a request is forwarded, in the syntax of RFC 7239. Only the cluster port believes it. */
    static final String FORWARDED = "Trimtab-Forwarded";

    private static final String LEADER = "trimtab.leader";
    private static final String IS_SENT = "trimtab.sent";
    /** How long a former leader has to answer. One that is paused or cut off never does. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private static final Pattern IMPORT = Pattern.compile("/api/v1/targets/[^/]+/import");
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    /** Each stream of events and each request that waits for a backend has one. */
    private static final int CONNECTIONS_MAX = 4096;

    private final ClusterTls tls;
    private final Routing routing;
    private final Map<org.eclipse.jetty.client.Request, NodeAddress> underWay = new ConcurrentHashMap<>();

    LeaderProxy(ClusterTls tls, Routing routing) {
        this.tls = tls;
        this.routing = routing;
        setViaHost("trimtab");
        routing.onChange(() -> CompletableFuture.delayedExecutor(GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .execute(this::abortToFormerLeaders));
    }

    private void abortToFormerLeaders() {
        underWay.forEach((request, leader) -> {
            if (!routing.current().equals(new Routing.Remote(leader))) {
                var _ = request.abort(new IOException("the leader has changed"));
            }
        });
        // If its machine has died, the idle connections are dead too, and would be used when its name leads again.
        for (Destination destination : getHttpClient().getDestinations()) {
            Origin.Address to = destination.getOrigin().getAddress();
            if (!(routing.current() instanceof Routing.Remote(NodeAddress leader)
                    && leader.httpPort() == to.getPort()
                    && HostPort.normalizeHost(to.getHost()).equals(leader.host()))) {
                getHttpClient().removeDestination(destination);
            }
        }
    }

    boolean forward(NodeAddress leader, Request request, Response response, Callback callback) {
        request.setAttribute(LEADER, leader);
        request.addIdleTimeoutListener(_ -> false); // the leader bounds how long a request waits
        return handle(request, response, callback);
    }

    @Override
    protected HttpClient newHttpClient() {
        var ssl = new SslContextFactory.Client();
        ssl.setSslContext(tls.context());
        var connector = new ClientConnector();
        connector.setSslContextFactory(ssl);
        return new HttpClient(new HttpClientTransportOverHTTP(connector));
    }

    @Override
    protected void configureHttpClient(HttpClient client) {
        super.configureHttpClient(client);
        client.setUserAgentField(null);
        client.setDefaultRequestContentType(null);
        client.setConnectTimeout(CONNECT_TIMEOUT.toMillis());
        client.setMaxConnectionsPerDestination(CONNECTIONS_MAX);
        client.setMaxRequestHeadersSize(RestConnectors.FORWARDED_HEADER_BYTES_MAX);
        // Less than the leader's own: a request on a connection that it is closing would have an unknown outcome.
        client.setIdleTimeout(RestFront.NODE_IDLE_TIMEOUT.dividedBy(2).toMillis());
    }

    @Override
    protected HttpURI rewriteHttpURI(Request request) {
        return request.getHttpURI();
    }

    /** The path goes on as it came: keys may have encoded slashes and dots. */
    @Override
    protected org.eclipse.jetty.client.Request newProxyToServerRequest(Request request, HttpURI uri) {
        var leader = (NodeAddress) request.getAttribute(LEADER);
        org.eclipse.jetty.client.Request forwarded = getHttpClient()
                .newRequest(leader.host(), leader.httpPort())
                .scheme("https")
                .method(request.getMethod())
                .path(uri.getPathQuery())
                .onRequestBegin(_ -> request.setAttribute(IS_SENT, true));
        if (IMPORT.matcher(uri.getPath()).matches()) {
            forwarded.idleTimeout(0, TimeUnit.SECONDS); // it takes as long as the backend is large
        }
        underWay.put(forwarded, leader);
        return forwarded.onComplete(_ -> underWay.remove(forwarded));
    }

    @Override
    protected void addProxyHeaders(Request request, org.eclipse.jetty.client.Request forwarded) {
        String address = Request.getRemoteAddr(request).replaceFirst("%[^]]*", "");
        String client = address.contains(":") && !address.startsWith("[") ? "[" + address + "]" : address;
        forwarded.headers(headers -> headers.put(
                        FORWARDED, "for=\"" + client + "\";proto=" + (request.isSecure() ? "https" : "http"))
                .put(HttpHeader.HOST, request.getHttpURI().getAuthority()));
    }

    /** This node adds its own. */
    @Override
    protected @Nullable HttpField filterServerToProxyResponseField(HttpField field) {
        return field.getHeader() == HttpHeader.DATE ? null : field;
    }

    @Override
    protected void onServerToProxyResponseFailure(
            Request request,
            org.eclipse.jetty.client.Request forwarded,
            org.eclipse.jetty.client.Response answer,
            Response response,
            Callback callback,
            Throwable failure) {
        if (response.isCommitted()) {
            callback.failed(failure);
            return;
        }
        HttpMethod method = HttpMethod.fromString(request.getMethod());
        boolean mayHaveChanged = request.getAttribute(IS_SENT) != null && (method == null || !method.isSafe());
        response.reset();
        JettyProblems.write(mayHaveChanged ? routing.noAnswer() : routing.noLeader(), request, response, callback);
    }
}
