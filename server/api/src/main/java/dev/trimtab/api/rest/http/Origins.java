package dev.trimtab.api.rest.http;

import dev.trimtab.engine.failure.Failure;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Tells requests of this server's own pages from those that a page of another site makes a browser send.
 *
 * <p>Browsers say where a request comes from in {@code Sec-Fetch-Site}, and those that do not know that header in {@code Origin}. A
 * request with neither is not a browser's. Source: the Fetch standard, section 3.2; W3C Fetch Metadata, section 2.3.
 */
public final class Origins {
    private static final String METHODS = "GET, HEAD, POST, PUT, PATCH, DELETE";
    /** Headers of answers that scripts of other sites may read, beyond those that they always may. */
    private static final String READABLE =
            "Allow, ETag, Link, Location, Preference-Applied, Retry-After, Trimtab-Count,"
                    + " Trimtab-Authority, Trimtab-Cursor, Trimtab-Transaction, Trimtab-Warning";

    private final Set<String> trusted;

    /** @param trusted origins of other sites that are treated like this server's own, such as {@code https://portal.example.org} */
    public Origins(Set<String> trusted) {
        this.trusted = Set.copyOf(trusted);
    }

    /** Returns the host and port that a request was sent to. A request of HTTP/2 has no header Host. */
    public static String authority(Context ctx) {
        String host = ctx.header("Host");
        if (host != null) {
            return host;
        }
        int port = ctx.req().getServerPort();
        return ctx.req().getServerName() + (port == (ctx.req().isSecure() ? 443 : 80) ? "" : ":" + port);
    }

    /**
     * Refuses a request from another site's page.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code Denied} for a request of another site's page
     */
    public void requireOwn(Context ctx) {
        String origin = ctx.header("Origin");
        if (origin != null && trusted.contains(origin)) {
            return;
        }
        String site = ctx.header("Sec-Fetch-Site");
        boolean own = site == null
                ? origin == null || isHost(origin, authority(ctx))
                : site.equals("same-origin") || site.equals("none");
        if (!own) {
            throw new Failure.Denied("a page of another site sent the request" + (origin == null ? "" : ": " + origin)
                            + "; its origin is not among those that are allowed")
                    .asException();
        }
    }

    /**
     * Lets pages of trusted sites read the answer, and answers for the resource when their browser asks whether it may send a request.
     * Source: the Fetch standard, section 3.3.
     */
    public void allowTrusted(Context ctx) {
        if (trusted.isEmpty()) {
            return;
        }
        ctx.header("Vary", "Origin");
        String origin = ctx.header("Origin");
        if (origin == null || !trusted.contains(origin)) {
            return;
        }
        ctx.header("Access-Control-Allow-Origin", origin).header("Access-Control-Allow-Credentials", "true");
        if (ctx.method().equals(HandlerType.OPTIONS) && ctx.header("Access-Control-Request-Method") != null) {
            String headers = ctx.header("Access-Control-Request-Headers");
            ctx.header("Access-Control-Allow-Methods", METHODS)
                    .header("Access-Control-Allow-Headers", headers == null ? "" : headers)
                    .header("Access-Control-Max-Age", "600")
                    .status(204)
                    .skipRemainingHandlers();
        } else {
            ctx.header("Access-Control-Expose-Headers", READABLE);
        }
    }

    /** The scheme is not compared: in front of the server may be a proxy that speaks TLS for it. */
    private static boolean isHost(String origin, @Nullable String host) {
        try {
            String authority = URI.create(origin).getRawAuthority();
            return authority != null && authority.equals(host);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }
}
