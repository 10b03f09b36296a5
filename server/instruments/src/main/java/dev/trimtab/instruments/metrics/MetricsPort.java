package dev.trimtab.instruments.metrics;

import io.javalin.Javalin;

/** Serves {@code /metrics} on a port of its own, without TLS and to everybody. It answers also while the services do not run. */
public final class MetricsPort implements AutoCloseable {
    private final Object turn = new Object();
    private final Object turnInStall = new Object();
    private final Javalin javalin;

    /**
     * Serves on return.
     *
     * @throws io.javalin.util.JavalinException if it cannot listen
     */
    public MetricsPort(String host, int port, Metrics metrics) {
        javalin = Javalin.create(config -> {
            config.startup.showJavalinBanner = false;
            config.startup.showOldJavalinVersionWarning = false;
            config.concurrency.useVirtualThreads = true;
            config.jetty.host = host;
            config.jetty.port = port;
            config.jetty.modifyHttpConfiguration(http -> http.setSendServerVersion(false));
            config.routes.get("/metrics", ctx -> {
                // Nobody is known here, so all together get one processor. A scrape from before a stall may never end.
                synchronized (metrics.isStalled() ? turnInStall : turn) {
                    ctx.contentType(Metrics.CONTENT_TYPE).result(metrics.scrape());
                }
            });
        });
        javalin.start();
    }

    @Override
    public void close() {
        javalin.stop();
    }
}
