package dev.trimtab.api.rest.call;

import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Media;
import dev.trimtab.api.rest.http.Query;
import dev.trimtab.api.rest.node.ModelRequest;
import dev.trimtab.contract.Endpoint;
import dev.trimtab.contract.Wire;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.TargetId;
import io.javalin.http.Context;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One request to a declared endpoint. Its query has only declared parameters, and the answer's status is preset to the declared one.
 *
 * @param <B> the record of its body
 */
public final class Call<B> {
    private final Endpoint<B, ?> endpoint;
    private final Context ctx;
    private final @Nullable Principal principal;
    private final Query query;

    /** @param principal null for an open endpoint */
    public Call(Endpoint<B, ?> endpoint, Context ctx, @Nullable Principal principal) {
        this.endpoint = endpoint;
        this.ctx = ctx;
        this.principal = principal;
        this.query = endpoint.parameters().contains("*") ? Query.NONE : Query.of(ctx, endpoint.parameters());
        ctx.status(endpoint.status());
    }

    public Context ctx() {
        return ctx;
    }

    public Principal principal() {
        return Objects.requireNonNull(principal, "an open endpoint has no principal");
    }

    public Query query() {
        return query;
    }

    /** A parameter of the path. */
    public String param(String name) {
        return ctx.pathParam(name);
    }

    /** The path's parameter {@code target}. */
    public TargetId target() {
        return ModelRequest.target(param("target"));
    }

    /** Reads a body of up to 64 KiB, once; see {@link Body#read}. */
    public B body() {
        return Body.read(Body.bounded(ctx), endpoint);
    }

    /** The same within the server's limit on all bodies. */
    public B largeBody() {
        return Body.read(ctx.bodyAsBytes(), endpoint);
    }

    /** Reads a body that is a file, once. */
    public byte[] file(int bytesMax) {
        return Body.file(ctx, bytesMax);
    }

    /** Sends a record, a list of records or a JSON tree. */
    public void answer(Object body) {
        if (!endpoint.isCacheable()) {
            ctx.header("Cache-Control", "no-store");
        }
        ctx.contentType(Media.JSON.type()).result(Json.bytes(Wire.write(body)));
    }
}
