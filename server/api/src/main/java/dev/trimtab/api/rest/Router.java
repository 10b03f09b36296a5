package dev.trimtab.api.rest;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.api.rest.identity.SessionResource;
import dev.trimtab.api.rest.model.CommonApi;
import dev.trimtab.contract.Endpoint;
import dev.trimtab.core.port.audit.AuditEvent;
import io.javalin.http.Handler;
import io.javalin.http.HandlerType;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Binds handlers to declared endpoints. The path, the method, the right and the query parameters come from the declaration. */
public final class Router {
    private final ResourceRoutes routes;
    private final SessionResource session;
    private final CommonApi document;

    Router(ResourceRoutes routes, SessionResource session, CommonApi document) {
        this.routes = routes;
        this.session = session;
        this.document = document;
    }

    /** Binds a handler that returns the declared answer. */
    public <B, A> Handler answer(Endpoint<B, A> endpoint, Function<Call<B>, A> handler) {
        return handle(endpoint, call -> call.answer(handler.apply(call)));
    }

    /** Binds a handler whose answer has model data or stored JSON, which the declared record would cut. */
    public <B> Handler answerJson(Endpoint<B, ?> endpoint, Function<Call<B>, JsonNode> handler) {
        return handle(endpoint, call -> call.answer(handler.apply(call)));
    }

    /** Binds a handler that writes its answer itself, or has none. */
    public <B> Handler handle(Endpoint<B, ?> endpoint, Consumer<Call<B>> handler) {
        return bind(endpoint, checked(endpoint, handler));
    }

    /** Binds a handler of the nodes of models, which checks its query itself. */
    void delegate(Endpoint<?, ?> endpoint, ForPrincipal handler) {
        bind(endpoint, guarded(endpoint, handler));
    }

    /** A handler with the checks of an endpoint, for an {@link #alias}. */
    public <B> Handler checked(Endpoint<B, ?> endpoint, Consumer<Call<B>> handler) {
        return endpoint.right() == Endpoint.Right.OPEN
                ? ctx -> handler.accept(new Call<>(endpoint, ctx, null))
                : guarded(endpoint, (ctx, principal) -> handler.accept(new Call<>(endpoint, ctx, principal)));
    }

    /** Serves the method of an endpoint at a path that the document does not list. */
    public void alias(String path, Endpoint<?, ?> endpoint, Handler handler) {
        add(path, Map.of(HandlerType.findOrCreate(endpoint.method()), handler));
    }

    /** Adds a resource that has no declaration: a page, or the nodes of models. */
    public void add(String path, Map<HandlerType, Handler> handlers) {
        routes.add(path, handlers);
    }

    private Handler bind(Endpoint<?, ?> endpoint, Handler handler) {
        document.add(endpoint);
        alias(endpoint.route(), endpoint, handler);
        return handler;
    }

    private Handler guarded(Endpoint<?, ?> endpoint, ForPrincipal handler) {
        return switch (endpoint.right()) {
            case OPEN -> throw new IllegalArgumentException(endpoint.id() + " is open, and has no principal");
            case KNOWN -> session.known(handler);
            case CONDITIONAL -> session.conditional(handler);
            case ADMINISTERS -> session.administers(handler);
            case GUARDED_READ -> session.guarded(AuditEvent.Action.READ, handler);
            case GUARDED_CHANGE -> session.guarded(AuditEvent.Action.CHANGE, handler);
        };
    }
}
