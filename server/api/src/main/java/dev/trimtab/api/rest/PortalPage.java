package dev.trimtab.api.rest;

import dev.trimtab.engine.failure.Failure;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The control portal below {@code /portal/}, from the class path. Open to everybody: it asks who is there, and shows only what the API
 * gives to them.
 *
 * <p>Its pages are made in the browser, so that every URL without a file is answered with the one page that makes them.
 */
final class PortalPage {
    private static final String FILES = "/portal/";
    private static final Pattern FILE =
            Pattern.compile("(media/)?[A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*\\.(js|css|svg|png|ico|woff2|map)");
    /** Files whose names change with their content. */
    private static final Pattern HASHED = Pattern.compile(".+-[A-Za-z0-9_-]{8}\\.(js|css|woff2)");

    private static final Map<String, String> TYPES = Map.of(
            "js", "text/javascript;charset=utf-8",
            "css", "text/css;charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png",
            "ico", "image/x-icon",
            "woff2", "font/woff2",
            "map", "application/json");
    /** What the page has in the place of a number used once, which lets its own styles through the policy. */
    private static final String NONCE = "NONCE";

    private static final SecureRandom RANDOM = new SecureRandom();

    private PortalPage() {}

    /** Whether the server was built with the portal. */
    static boolean isThere() {
        return PortalPage.class.getResource(FILES + "index.html") != null;
    }

    /** {@code GET /}: the portal, or the page of the API's documents where there is none. */
    static void start(Context ctx) {
        ctx.redirect(isThere() ? "/portal/" : "/openapi/ui/");
    }

    static void get(Context ctx) {
        String file = ctx.pathParamMap().getOrDefault("path", "");
        ctx.header("X-Content-Type-Options", "nosniff");
        if (FILE.matcher(file).matches()) {
            file(ctx, file);
        } else {
            page(ctx);
        }
    }

    private static void file(Context ctx, String file) {
        InputStream content = PortalPage.class.getResourceAsStream(FILES + file);
        if (content == null) {
            throw new Failure.NotFound("the portal has no file " + file).asException();
        }
        ctx.header("Cache-Control", HASHED.matcher(file).matches() ? "public, max-age=31536000, immutable" : "no-cache")
                .contentType(TYPES.getOrDefault(file.substring(file.lastIndexOf('.') + 1), "application/octet-stream"))
                .result(content);
    }

    private static void page(Context ctx) {
        String page = read("index.html")
                .orElseThrow(() -> new Failure.NotFound(
                                "this server was built without the portal; the build says why in a line that begins with 'portal:'")
                        .asException());
        String nonce = nonce();
        ctx.header(
                        "Content-Security-Policy",
                        "default-src 'none'; script-src 'self'; style-src 'self' 'nonce-" + nonce
                                + "'; img-src 'self' data:; "
                                + "font-src 'self'; connect-src 'self'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'")
                .header("Referrer-Policy", "same-origin")
                .header("Cache-Control", "no-store")
                .contentType("text/html;charset=utf-8")
                .result(page.replace(NONCE, nonce).replace("</head>", ManualPage.link() + "</head>"));
    }

    private static Optional<String> read(String file) {
        try (InputStream in = PortalPage.class.getResourceAsStream(FILES + file)) {
            return in == null ? Optional.empty() : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException("the portal's " + file + " cannot be read", e);
        }
    }

    private static String nonce() {
        byte[] bytes = new byte[16];
        RANDOM.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
