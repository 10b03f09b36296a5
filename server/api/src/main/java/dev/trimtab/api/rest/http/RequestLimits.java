package dev.trimtab.api.rest.http;

import dev.trimtab.api.memory.OpenRequest;
import dev.trimtab.api.memory.RequestMemory;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.memory.WorkingMemory;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;

/** What bounds the requests of one user: their rate, and the memory that they hold. */
public record RequestLimits(RequestRate rate, RequestMemory memory) {
    /** Jetty's buffers, the headers and a thread. */
    private static final long OPEN_BYTES = 48 << 10;

    /** Runs a handler, and charges its request to the user for so long. */
    public void handle(Context ctx, Principal principal, ForPrincipal handler) throws Exception {
        rate.count(principal.subject());
        BodyMemory.isOf(ctx, principal.subject());
        try (var request = new OpenRequest(memory, principal.subject(), OPEN_BYTES)) {
            var _ = ScopedValue.where(WorkingMemory.OF_REQUEST, request)
                    .where(Authorizer.ONLY_LOOKS, ctx.method().equals(HandlerType.GET))
                    .call(() -> {
                        handler.handle(ctx, principal);
                        return ctx;
                    });
        }
    }
}
