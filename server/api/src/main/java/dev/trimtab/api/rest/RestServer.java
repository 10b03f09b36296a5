package dev.trimtab.api.rest;

import dev.trimtab.api.platform.Platform;
import dev.trimtab.api.rest.http.BodyMemory;
import dev.trimtab.api.rest.http.HttpsCertificate;
import dev.trimtab.api.rest.http.JettyProblems;
import dev.trimtab.api.rest.http.Origins;
import dev.trimtab.api.rest.http.Problems;
import dev.trimtab.api.rest.http.RequestLimits;
import dev.trimtab.api.rest.http.RequestObserver;
import dev.trimtab.api.rest.http.RequestRate;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.http.RestSettings;
import dev.trimtab.api.rest.identity.ProviderResource;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.model.CommonApi;
import dev.trimtab.core.runtime.StartException;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.compression.Gzip;
import io.javalin.config.JavalinConfig;
import io.javalin.http.HandlerType;
import io.javalin.util.JavalinException;
import jakarta.servlet.DispatcherType;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.jetty.server.LocalConnector;

/**
 * Serves REST; each request has a virtual thread of its own.
 *
 * <p>Routes are few, since those of the models are resolved at run time: a plugin that is loaded has its API.
 */
public final class RestServer implements AutoCloseable {

    private final RestSettings settings;
    private final Platform services;
    private final List<? extends RestExtension> extensions;
    private final Map<String, Set<HandlerType>> resources = new TreeMap<>();
    private final Optional<HttpsCertificate> certificate;
    private final boolean hasPort;
    private final Javalin javalin;

    private RestServer(
            RestSettings settings, Platform services, List<? extends RestExtension> extensions, boolean hasPort) {
        this.hasPort = hasPort;
        this.settings = settings;
        this.services = services;
        this.extensions = extensions;
        this.certificate = settings.tls().filter(_ -> hasPort).map(HttpsCertificate::new);
        this.javalin = Javalin.create(this::configure);
    }

    /**
     * Starts a server, which serves on return.
     *
     * @throws dev.trimtab.core.runtime.StartException in one sentence, when it cannot
     */
    public static RestServer start(RestSettings settings, Platform services, List<? extends RestExtension> extensions) {
        var server = new RestServer(settings, services, extensions, true);
        try {
            server.javalin.start();
            server.certificate.ifPresent(HttpsCertificate::start);
        } catch (JavalinException e) {
            throw StartException.cannotListen("REST", settings.host(), settings.port(), e);
        }
        return server;
    }

    /** The same for a {@link RestFront}, which has the ports and hands requests to {@link #handler}. */
    static RestServer startWithoutPort(
            RestSettings settings, Platform services, List<? extends RestExtension> extensions) {
        var server = new RestServer(settings, services, extensions, false);
        server.javalin.start();
        return server;
    }

    /** Starts and stops an empty server, so that a new leader does not run Javalin's and Jetty's start for the first time. */
    public static void warmUp() {
        Javalin.create(config -> {
                    config.startup.showJavalinBanner = false;
                    config.startup.showOldJavalinVersionWarning = false;
                    config.concurrency.useVirtualThreads = true;
                    config.jetty.addConnector((server, _) -> new LocalConnector(server));
                    Problems.register(config.routes);
                })
                .start()
                .stop();
    }

    org.eclipse.jetty.server.Handler handler() {
        return javalin.jettyServer().server().getHandler();
    }

    /** The port it listens at, once started. */
    public int port() {
        return javalin.port();
    }

    /** The path of each resource, as it was added, and the methods that it has. */
    public Map<String, Set<HandlerType>> resources() {
        return Collections.unmodifiableMap(resources);
    }

    private void configure(JavalinConfig config) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.concurrency.useVirtualThreads = true;
        config.http.maxRequestSize = settings.bodyBytesMax();
        config.http.prefer405over404 = true;
        config.http.compressionStrategy = compression(settings.http().compressionLevel());
        config.contextResolver.ip = ctx -> settings.http()
                .proxies()
                .sender(ctx.req().getRemoteAddr(), Collections.list(ctx.req().getHeaders("X-Forwarded-For")));
        config.jetty.modifyHttpConfiguration(RestConnectors::configure);
        config.jetty.modifyServletContextHandler(
                context -> context.getServletHandler().setDecodeAmbiguousURIs(true));
        config.jetty.modifyServletContextHandler(context -> context.addFilter(
                new RequestObserver(services.base().instruments()), "/*", EnumSet.of(DispatcherType.REQUEST)));
        config.jetty.modifyServletContextHandler(context ->
                context.addFilter(new BodyMemory(services.base().memory()), "/*", EnumSet.of(DispatcherType.REQUEST)));
        config.jetty.modifyServer(server -> server.setErrorHandler(new JettyProblems()));
        config.jetty.addConnector((server, http) ->
                hasPort ? RestConnectors.forClients(server, http, settings, certificate) : new LocalConnector(server));
        Problems.register(config.routes);
        var origins = new Origins(settings.http().origins());
        config.routes.before(origins::allowTrusted);
        routes(new ResourceRoutes(config), origins);
    }

    private static CompressionStrategy compression(int level) {
        return level == 0 ? CompressionStrategy.NONE : new CompressionStrategy(null, new Gzip(level), null);
    }

    private void routes(ResourceRoutes routes, Origins origins) {
        var rate = new RequestRate(settings.http().requestsPerSecond(), System::nanoTime);
        var provider = new ProviderResource(
                services.base().signIns(),
                settings.http().url(),
                services.base().identities().authenticator());
        var session = new SessionResource(
                services.base().identities(),
                origins,
                new RequestLimits(rate, services.base().memory()),
                provider,
                services.base().audit());
        var document = new CommonApi();
        var api = new RestApi(services, settings, new Router(routes, session, document), session, document);
        var core = new CoreRoutes(api, services, session);
        core.declared(provider);
        extensions.forEach(extension -> extension.routes(api));
        core.nodes();

        resources.putAll(routes.register());
    }

    /** Ends what is being served and takes nothing new. */
    @Override
    public void close() {
        certificate.ifPresent(HttpsCertificate::close);
        javalin.stop();
    }
}
