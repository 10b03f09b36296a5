package dev.trimtab.api.rest.identity;

import static dev.trimtab.contract.Dtos.nullIfFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.identity.Authenticator;
import dev.trimtab.access.identity.Credentials;
import dev.trimtab.access.oidc.SignIns;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.api.rest.http.Origins;
import dev.trimtab.contract.identity.DeviceLoginDto;
import dev.trimtab.contract.identity.DeviceTokenPendingDto;
import dev.trimtab.contract.identity.DeviceTokenRequestDto;
import dev.trimtab.contract.identity.IdentityApi;
import dev.trimtab.contract.identity.LoginWaysDto;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import io.javalin.http.Context;
import java.net.URI;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Signing in through the identity provider: {@code /api/v1/oidc/...}. The server is the provider's client; browsers and the command line only
 * get a session of the server.
 */
public final class ProviderResource {
    private static final String CALLBACK = IdentityApi.RETURN_FROM_PROVIDER.path();
    private static final String LOGIN_PAGE = "/portal/login";
    /** Ties a sign-in to the browser that began it. */
    private static final String COOKIE = "trimtab-sign-in";

    /** A longer one would not fit in the cookie, of which browsers keep 4,096 characters. */
    private static final int PAGE_CHARACTERS_MAX = 2000;
    /** How long a browser keeps the cookie of a session, whose end the provider decides. */
    private static final Duration SESSION = Duration.ofHours(24);

    private final Optional<SignIns> signIns;
    private final Optional<URI> outside;
    private final Authenticator authenticator;

    /** @param outside where people reach this server; empty for the address that a request is sent to */
    public ProviderResource(Optional<SignIns> signIns, Optional<URI> outside, Authenticator authenticator) {
        this.signIns = signIns;
        this.outside = outside;
        this.authenticator = authenticator;
    }

    private SignIns signIns() {
        return signIns.orElseThrow(
                () -> new Failure.NotFound("this server has no identity provider: log in with a name and a password")
                        .asException());
    }

    private URI here(Context ctx, String path) {
        String server = outside.map(URI::toString).orElseGet(() -> ctx.scheme() + "://" + Origins.authority(ctx));
        return URI.create(server + path);
    }

    public LoginWaysDto ways(Call<?> call) {
        var ways = new LoginWaysDto(true, signIns.isPresent());
        return signIns.isEmpty()
                ? ways
                : ways.withBrowserAddress(here(call.ctx(), IdentityApi.LOG_IN_WITH_PROVIDER.path())
                        .toString());
    }

    /** {@code GET /api/v1/oidc/login?to=PAGE}: sends the browser to the provider. */
    public void begin(Call<?> call) {
        Context ctx = call.ctx();
        String port = call.query().text("port", "");
        String challenge = call.query().text("challenge", "");
        SignIns.Beginning beginning = port.isEmpty() && challenge.isEmpty()
                ? signIns().begin(here(ctx, CALLBACK), portal(call.query().text("to", "/")))
                : beginForCommand(ctx, port, challenge);
        setCookie(ctx, beginning.kept(), beginning.patience());
        ctx.header("Cache-Control", "no-store").redirect(beginning.provider().toString());
    }

    private SignIns.Beginning beginForCommand(Context ctx, String port, String challenge) {
        int number = port.matches("[0-9]{4,5}") ? Integer.parseInt(port) : 0;
        if (number < 1024 || number > 65535 || !challenge.matches("[A-Za-z0-9_-]{43}")) {
            throw Json.malformed(
                    "a command's login needs a 'port' of 1024 to 65535, and a 'challenge' of the method S256");
        }
        return signIns().beginForCommand(here(ctx, CALLBACK), number, challenge);
    }

    /** A page of the portal, whatever is asked for: nobody is led to another site. */
    private static String portal(String page) {
        if (!page.matches("/[\\w\\-.~!$&'()*+,;=:@/?%\\[\\]]*")) {
            throw Json.malformed("query parameter 'to' is no page of the portal");
        }
        return "/portal" + (page.length() > PAGE_CHARACTERS_MAX ? "/" : page);
    }

    /** {@code GET /api/v1/oidc/callback}: where the provider sends the browser back, which then has the session in its cookie. For a command, a page asks first. */
    public void finish(Context ctx) {
        @Nullable String state = ctx.queryParam("state");
        @Nullable String code = ctx.queryParam("code");
        @Nullable String kept = ctx.cookie(COOKIE);
        setCookie(ctx, "", Duration.ZERO);
        ctx.header("Cache-Control", "no-store").header("Referrer-Policy", "no-referrer");
        Optional<URI> command = kept == null || state == null
                ? Optional.empty()
                : signIns.flatMap(all -> all.handOver(kept, state, Objects.requireNonNullElse(code, "")));
        if (state == null || code == null || code.isBlank() || kept == null) {
            authenticator.refused(SessionResource.origin(ctx), new Failure.Unauthenticated(incomplete(ctx)));
            ctx.redirect(command.map(URI::toString).orElse(LOGIN_PAGE + "?failed=refused"));
        } else if (command.isPresent()) {
            ConsentPage.send(ctx, command.get());
        } else {
            finish(ctx, kept, state, code);
        }
    }

    private void finish(Context ctx, String kept, String state, String code) {
        try {
            SignIns.Finished finished = recorded(ctx, () -> signIns().finish(kept, state, code));
            admit(ctx, finished.session());
            SessionResource.setCookie(ctx, finished.session(), SESSION, isSecure(ctx));
            ctx.redirect(finished.page());
        } catch (FailureException e) {
            boolean isLater = e.failure() instanceof Failure.Unavailable || e.failure() instanceof Failure.Throttled;
            ctx.redirect(LOGIN_PAGE + "?failed=" + (isLater ? "unavailable" : "refused"));
        }
    }

    private static String incomplete(Context ctx) {
        if (ctx.cookie(COOKIE) == null) {
            return "the browser came back without the cookie of its sign-in; check setting rest-url";
        }
        String said = Stream.of("error", "error_description")
                .map(ctx::queryParam)
                .filter(Objects::nonNull)
                .collect(Collectors.joining(": "));
        return ("the browser came back without a code. " + said.replaceAll("[^ -~]", " ")).strip();
    }

    /** Takes a step of a sign-in, and records a refusal. */
    private <T> T recorded(Context ctx, Supplier<T> step) {
        try {
            return step.get();
        } catch (FailureException e) {
            authenticator.refused(SessionResource.origin(ctx), e.failure());
            throw e;
        }
    }

    /** The session of somebody who is refused here, for the name of a local account, does not stay. */
    private void admit(Context ctx, String session) {
        try {
            authenticator.logIn("", SessionResource.origin(ctx), () -> session, Function.identity());
        } catch (FailureException e) {
            signIns().discard(session);
            throw e;
        }
    }

    /** {@code POST /api/v1/oidc/device}: what a person has to do on a device with a browser. */
    public DeviceLoginDto device(Call<?> call) {
        SignIns.Device device = signIns().beginOnOtherDevice(call.ctx().ip());
        return new DeviceLoginDto(
                device.address().toString(),
                device.complete().toString(),
                device.code(),
                device.request(),
                (int) device.interval().toSeconds(),
                (int) device.lifetime().toSeconds());
    }

    /** {@code POST /api/v1/oidc/token}: answers with the token of a login that is confirmed, and with 202 until then. */
    public JsonNode token(Call<DeviceTokenRequestDto> call) {
        Context ctx = call.ctx();
        SignIns known = signIns();
        DeviceTokenRequestDto asked = call.body();
        String request = asked.request();
        if (request.isBlank()) {
            throw Json.malformed("'request' in the body is empty");
        }
        String verifier = asked.verifier();
        if (verifier != null) {
            return loggedIn(ctx, recorded(ctx, () -> known.finishForCommand(request, verifier)));
        }
        SignIns.Poll poll = recorded(ctx, () -> known.finishOnOtherDevice(request, ctx.ip()));
        ctx.status(poll.session().isPresent() ? 200 : 202);
        ObjectNode body = poll.session().map(token -> loggedIn(ctx, token)).orElseGet(Json::object);
        return body.setAll(new DeviceTokenPendingDto(nullIfFalse(poll.slowDown())).toJson());
    }

    private ObjectNode loggedIn(Context ctx, String token) {
        Origin origin = SessionResource.origin(ctx);
        admit(ctx, token);
        String name = authenticator
                .authenticate(new Credentials.Bearer(token), origin)
                .subject();
        return Json.object().put("token", token).put("type", "Bearer").put("name", name);
    }

    /** Ends a session; the page at which it ends at the provider too, if it has one there. */
    Optional<URI> end(Context ctx, String token) {
        return signIns.flatMap(all -> all.end(token, here(ctx, LOGIN_PAGE)));
    }

    /** Whether the browser speaks TLS, with this server or with a proxy in front of it. */
    boolean isSecure(Context ctx) {
        return ctx.req().isSecure()
                || outside.filter(url -> "https".equals(url.getScheme())).isPresent();
    }

    private void setCookie(Context ctx, String kept, Duration age) {
        // Lax and not strict: the provider's page sends the browser back.
        ctx.header(
                "Set-Cookie",
                COOKIE + "=" + kept + "; Path=/api/v1/oidc; Max-Age=" + age.toSeconds() + "; HttpOnly; SameSite=Lax"
                        + (isSecure(ctx) ? "; Secure" : ""));
    }
}
