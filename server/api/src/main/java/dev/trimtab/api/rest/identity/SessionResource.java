package dev.trimtab.api.rest.identity;

import static io.javalin.http.HandlerType.GET;
import static io.javalin.http.HandlerType.HEAD;

import dev.trimtab.access.identity.Authenticator;
import dev.trimtab.access.identity.Credentials;
import dev.trimtab.access.identity.Identities;
import dev.trimtab.access.identity.People;
import dev.trimtab.access.identity.Session;
import dev.trimtab.access.identity.Sessions;
import dev.trimtab.access.identity.Tokens;
import dev.trimtab.api.rest.call.Call;
import dev.trimtab.api.rest.http.ForPrincipal;
import dev.trimtab.api.rest.http.Origins;
import dev.trimtab.api.rest.http.RequestAudit;
import dev.trimtab.api.rest.http.RequestLimits;
import dev.trimtab.api.rest.http.TagList;
import dev.trimtab.contract.identity.LoginDto;
import dev.trimtab.contract.identity.LogoutDto;
import dev.trimtab.contract.identity.MeDto;
import dev.trimtab.contract.identity.PasswordChangeDto;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Says who sends a request, and gives a token to those who prove it with a password. Programs send the token with each request;
 * browsers have it in a cookie, which no script can read.
 */
public final class SessionResource {
    /** The attribute of a request whose route also takes the ID tokens of the client in {@code oidc-roc-client}. */
    public static final String TAKES_ID_TOKENS = "takes-id-tokens";

    private static final String COOKIE = "trimtab-session";

    private final Authenticator authenticator;
    private final Sessions sessions;
    private final People people;
    private final Origins origins;
    private final RequestLimits limits;
    private final ProviderResource provider;
    private final RequestAudit audit;

    public SessionResource(
            Identities identities, Origins origins, RequestLimits limits, ProviderResource provider, Audit audit) {
        this.provider = provider;
        this.audit = new RequestAudit(audit);
        this.authenticator = identities.authenticator();
        this.sessions = identities.sessions();
        this.people = identities.people();
        this.limits = limits;
        this.origins = origins;
    }

    /** Lets through to {@code handler} only who is known, and not too often. For resources without entity tags. */
    public Handler known(ForPrincipal handler) {
        return conditional((ctx, principal) -> {
            TagList.requireNoneFails(ctx);
            handler.handle(ctx, principal);
        });
    }

    /** The same for a handler that evaluates {@code If-Match} and {@code If-None-Match} itself. */
    public Handler conditional(ForPrincipal handler) {
        return ctx -> {
            Principal principal = authenticator.authenticate(credentials(ctx), origin(ctx));
            limits.handle(ctx, principal, handler);
        };
    }

    /** The same for what administrators do without changing a configuration, which the audit record has to have. */
    public Handler administers(ForPrincipal handler) {
        return known(audit.always(handler));
    }

    /** The same for a handler that refuses by itself: the audit record has whom it refused. */
    public Handler guarded(AuditEvent.Action action, ForPrincipal handler) {
        return known(audit.ifDenied(action, handler));
    }

    static Origin origin(Context ctx) {
        return new Origin("rest", ctx.ip());
    }

    /** Whether the sender of a request that is still being answered may go on: its token has not expired, its rights are the same. */
    public boolean isStill(Context ctx, Principal principal) {
        try {
            return authenticator
                    .identify(credentials(ctx), origin(ctx))
                    .principal()
                    .from(origin(ctx))
                    .equals(principal);
        } catch (FailureException _) {
            return false;
        }
    }

    /**
     * What the client itself says comes first. Its browser adds a cookie to requests of other sites' pages too, and a password that was
     * typed into the browser's own dialog; a token in the header it never adds.
     */
    private Credentials credentials(Context ctx) {
        String authorization = ctx.header("Authorization");
        String cookie = ctx.cookie(COOKIE);
        Credentials credentials = authorization != null || cookie == null
                ? Credentials.ofAuthorization(authorization)
                : new Credentials.Bearer(cookie);
        boolean mayBeAdded = authorization == null ? cookie != null : credentials instanceof Credentials.Basic;
        if (mayBeAdded && !ctx.method().equals(GET) && !ctx.method().equals(HEAD)) {
            origins.requireOwn(ctx);
        }
        return credentials instanceof Credentials.Bearer bearer && ctx.attribute(TAKES_ID_TOKENS) != null
                ? new Credentials.OfRocPortal(bearer)
                : credentials;
    }

    /**
     * {@code POST /api/v1/login}: a name and a password, as HTTP's Basic has them, for a token; with {@code ?cookie=true} the token is
     * in a cookie and nowhere else.
     */
    public LoginDto login(Call<?> call) {
        Context ctx = call.ctx();
        boolean cookie = call.query().truth("cookie", false);
        if (!(credentials(ctx) instanceof Credentials.Basic basic)) {
            throw new Failure.Unauthenticated("a login needs a name and a password as Basic authorization")
                    .asException();
        }
        return issueToken(ctx, basic, cookie);
    }

    private LoginDto issueToken(Context ctx, Credentials.Basic basic, boolean cookie) {
        Tokens.Issued issued = authenticator.logIn(
                basic.user(), origin(ctx), () -> sessions.login(basic, origin(ctx)), Tokens.Issued::token);
        if (!cookie) {
            return new LoginDto(issued.expires()).withToken(issued.token()).withType("Bearer");
        }
        setCookie(ctx, issued.token(), Duration.between(Instant.now(), issued.expires()));
        return new LoginDto(issued.expires()).withName(basic.user());
    }

    /**
     * {@code POST /api/v1/logout}: ends the token that the request has, if it has one that is good. For a session of the identity
     * provider the answer is the page that ends it there, too.
     */
    public void logout(Call<?> call) {
        Context ctx = call.ctx();
        origins.requireOwn(ctx);
        setCookie(ctx, "", Duration.ZERO); // first: the browser forgets it also when the token cannot be ended
        if (credentials(ctx) instanceof Credentials.Bearer token) {
            Optional<URI> page = provider.end(ctx, token.token());
            if (page.isPresent()) {
                call.answer(new LogoutDto(page.get().toString()));
                return;
            }
            try {
                sessions.logout(token);
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Unauthenticated)) {
                    throw e;
                }
            }
        }
        ctx.status(204);
    }

    /**
     * {@code PUT /api/v1/me/password}: another password for the sender, which ends all its logins. The answer is that of a new login: in
     * the cookie for whoever came with one.
     */
    public LoginDto changePassword(Call<PasswordChangeDto> call) {
        PasswordChangeDto body = call.body();
        Optional<String> warning = people.setOwnPassword(call.principal(), body.current(), body.password());
        boolean cookie = call.ctx().header("Authorization") == null;
        return issueToken(call.ctx(), new Credentials.Basic(call.principal().subject(), body.password()), cookie)
                .withWarning(warning.orElse(null));
    }

    /** Id of the session with which a request has come; empty for a password or a certificate. */
    public Optional<String> sessionOf(Call<?> call) {
        return authenticator
                .identify(credentials(call.ctx()), origin(call.ctx()))
                .session()
                .map(Session::id);
    }

    /** {@code GET /api/v1/me}: who the sender is, and until when it is known. */
    public MeDto me(Call<?> call) {
        Optional<Instant> expires = authenticator
                .identify(credentials(call.ctx()), origin(call.ctx()))
                .expires();
        List<String> groups = call.principal().groups().stream().sorted().toList();
        return new MeDto(call.principal().subject(), groups).withExpires(expires.orElse(null));
    }

    private void setCookie(Context ctx, String token, Duration age) {
        setCookie(ctx, token, age, provider.isSecure(ctx));
    }

    static void setCookie(Context ctx, String token, Duration age, boolean isSecure) {
        ctx.header(
                "Set-Cookie",
                COOKIE + "=" + token + "; Path=/; Max-Age=" + age.toSeconds() + "; HttpOnly; SameSite=Strict"
                        + (isSecure ? "; Secure" : ""));
    }
}
