package dev.trimtab.app;

import dev.trimtab.access.oidc.OpenIdConnect;
import dev.trimtab.access.policy.PolicyAuthorizer;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.core.target.Models;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** What is slow to load and needs no store, so that it loads while the store opens. It serves one {@link Standby}. */
final class Loading implements AutoCloseable {
    private final Targets targets;
    private final OutboundProxy outboundProxy;
    private final ModelLoader program = new ModelLoader();
    private final CompletableFuture<Models> models = CompletableFuture.supplyAsync(program::load);
    private final CompletableFuture<Authorizer> policy;
    private final CompletableFuture<Optional<OpenIdConnect.Connected>> provider;

    Loading(ServerConfig config, Clock clock) {
        var all = new Targets(new ChangeFeed(config.limits().changesHeld()));
        this.targets = all;
        var proxy = new OutboundProxy(config.outboundProxy().orElse(null));
        this.outboundProxy = proxy;
        this.policy = CompletableFuture.supplyAsync(() -> config.opa()
                .map(opa -> PolicyAuthorizer.at(opa, all))
                .orElseGet(() -> PolicyAuthorizer.inProcess(all)));
        this.provider = CompletableFuture.supplyAsync(() -> connect(config, proxy, clock));
    }

    private static Optional<OpenIdConnect.Connected> connect(ServerConfig config, OutboundProxy proxy, Clock clock) {
        try {
            return config.oidc().map(settings -> OpenIdConnect.connect(settings, proxy, clock));
        } catch (IllegalStateException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    Targets targets() {
        return targets;
    }

    OutboundProxy outboundProxy() {
        return outboundProxy;
    }

    ModelLoader program() {
        return program;
    }

    Models models() {
        return ready(models);
    }

    Authorizer authorizer() {
        return ready(policy);
    }

    Optional<OpenIdConnect.Connected> provider() {
        return ready(provider);
    }

    private static <T> T ready(CompletableFuture<T> part) {
        try {
            return part.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StartException start ? start : e;
        }
    }

    @Override
    public void close() {
        program.close();
        outboundProxy.close();
    }
}
