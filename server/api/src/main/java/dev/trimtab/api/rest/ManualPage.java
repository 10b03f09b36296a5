package dev.trimtab.api.rest;

import dev.trimtab.engine.failure.Failure;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The manual below {@code /manual/}, from the folder that the start script names. Open to everybody; a server may have none. */
final class ManualPage {
    /** The system property with the folder. */
    static final String FOLDER = "trimtab.manual";

    /** No part begins with a dot, so none leads out of the folder. */
    private static final Pattern FILE = Pattern.compile("(\\w[\\w.-]{0,99}/){0,4}\\w[\\w.-]{0,199}");

    private static final Pattern INLINE_SCRIPT = Pattern.compile("(?s)<script>(.*?)</script>");
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html;charset=utf-8",
            "js", "text/javascript;charset=utf-8",
            "css", "text/css;charset=utf-8",
            "json", "application/json",
            "svg", "image/svg+xml",
            "png", "image/png",
            "ico", "image/x-icon",
            "woff2", "font/woff2");

    private ManualPage() {}

    /** The element by which the portal finds the manual; empty if there is none. */
    static String link() {
        return find("index.html").isPresent() ? "<link rel=\"help\" href=\"/manual/\">" : "";
    }

    static void get(Context ctx) {
        String name = ctx.pathParamMap().getOrDefault("path", "index.html");
        Path file = find(name)
                .orElseThrow(() -> new Failure.NotFound(
                                link().isEmpty()
                                        ? "this server has no manual; in a checkout, './trimtab manual' builds it"
                                        : "the manual has no such page")
                        .asException());
        if (ctx.path().equals("/manual")) {
            ctx.redirect("/manual/"); // the links of a page are relative
            return;
        }
        byte[] content = read(file);
        String ending = name.substring(name.lastIndexOf('.') + 1);
        ctx.header("X-Content-Type-Options", "nosniff")
                .header(
                        "Content-Security-Policy",
                        policy(ending.equals("html") ? new String(content, StandardCharsets.UTF_8) : ""))
                .header("Cache-Control", "no-cache")
                .contentType(TYPES.getOrDefault(ending, "application/octet-stream"))
                .result(content);
    }

    private static Optional<Path> find(String name) {
        return Optional.ofNullable(System.getProperty(FOLDER))
                .filter(_ -> FILE.matcher(name).matches())
                .map(folder -> Path.of(folder, name))
                .filter(Files::isRegularFile);
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new UncheckedIOException("the manual's " + file.getFileName() + " cannot be read", e);
        }
    }

    /** The manual shares its origin with the portal's session, so only the scripts that a page was built with may run. */
    private static String policy(String page) {
        String own = INLINE_SCRIPT
                .matcher(page)
                .results()
                .map(script -> " 'sha256-" + sha256(script.group(1)) + "'")
                .collect(Collectors.joining());
        return "default-src 'self'; script-src 'self'" + own
                + "; style-src 'self' 'unsafe-inline'; base-uri 'self'; form-action 'self'; frame-ancestors 'none'";
    }

    private static String sha256(String text) {
        try {
            return Base64.getEncoder()
                    .encodeToString(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
