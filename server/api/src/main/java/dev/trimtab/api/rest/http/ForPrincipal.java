package dev.trimtab.api.rest.http;

import dev.trimtab.core.authz.Principal;
import io.javalin.http.Context;

/** A handler for requests whose sender is known. */
@FunctionalInterface
public interface ForPrincipal {
    void handle(Context ctx, Principal principal);
}
