package dev.trimtab.api.rest.model;

import dev.trimtab.engine.failure.Failure;
import io.javalin.http.Context;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The files of a page to read the OpenAPI documents with: {@code /openapi/ui/}. They are those of a library on the class path but for the
 * script that asks who is reading and gets the documents in their name. Open to everybody.
 */
public final class ApiPage {
    private static final String ASSETS = "/META-INF/resources/webjars/swagger-ui/" + swaggerVersion() + "/";
    private static final Pattern ASSET = Pattern.compile("[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*\\.(css|js|png|html)");
    private static final Map<String, String> TYPES = Map.of(
            "css", "text/css;charset=utf-8",
            "js", "text/javascript;charset=utf-8",
            "png", "image/png",
            "html", "text/html;charset=utf-8");

    private ApiPage() {}

    public static void file(Context ctx) {
        String file = ctx.pathParamMap().getOrDefault("file", "index.html");
        ctx.header(
                "Content-Security-Policy",
                "default-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:");
        InputStream asset = ASSET.matcher(file).matches() ? asset(file) : null;
        if (asset == null) {
            throw new Failure.NotFound("there is no page " + file).asException();
        }
        ctx.contentType(TYPES.getOrDefault(file.substring(file.lastIndexOf('.') + 1), "application/octet-stream"))
                .result(asset);
    }

    private static @Nullable InputStream asset(String file) {
        return file.equals("swagger-initializer.js")
                ? ApiPage.class.getResourceAsStream("/rest/swagger-initializer.js")
                : ApiPage.class.getResourceAsStream(ASSETS + file);
    }

    private static String swaggerVersion() {
        try (InputStream in =
                ApiPage.class.getResourceAsStream("/META-INF/maven/org.webjars/swagger-ui/pom.properties")) {
            var properties = new Properties();
            properties.load(Objects.requireNonNull(in, "swagger-ui is not on the class path"));
            return properties.getProperty("version");
        } catch (IOException e) {
            throw new UncheckedIOException("the version of swagger-ui cannot be read", e);
        }
    }
}
