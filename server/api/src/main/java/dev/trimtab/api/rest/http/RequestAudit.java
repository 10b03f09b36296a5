package dev.trimtab.api.rest.http;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditEvent.Action;
import dev.trimtab.core.port.audit.AuditEvent.Outcome;
import dev.trimtab.engine.failure.FailureException;
import io.javalin.http.Context;
import org.jspecify.annotations.Nullable;

/** Tells the audit record of requests that lead to no transaction, and of which the core therefore records nothing. */
public record RequestAudit(Audit audit) {
    private static final String DETAILS = "audit details";

    /** Adds something that the path of a request does not say. It must be no secret. */
    public static void note(Context ctx, String detail) {
        @Nullable String before = ctx.attribute(DETAILS);
        ctx.attribute(DETAILS, before == null ? detail : before + "; " + detail);
    }

    /** Records each request, whatever becomes of it. */
    public ForPrincipal always(ForPrincipal handler) {
        return (ctx, principal) -> {
            try {
                handler.handle(ctx, principal);
            } catch (RuntimeException e) {
                record(ctx, principal, Action.ADMINISTER, outcome(e));
                throw e;
            }
            record(ctx, principal, Action.ADMINISTER, Outcome.DONE);
        };
    }

    /** Records the requests that are not allowed. */
    public ForPrincipal ifDenied(Action action, ForPrincipal handler) {
        return (ctx, principal) -> {
            try {
                handler.handle(ctx, principal);
            } catch (RuntimeException e) {
                if (outcome(e) == Outcome.DENIED) {
                    record(ctx, principal, action, Outcome.DENIED);
                }
                throw e;
            }
        };
    }

    private static Outcome outcome(RuntimeException thrown) {
        return switch (thrown) {
            case FailureException e -> Outcome.of(e.failure());
            case ProblemException e -> e.problem().status() == 403 ? Outcome.DENIED : Outcome.FAILED;
            default -> Outcome.UNKNOWN;
        };
    }

    private void record(Context ctx, Principal principal, Action action, Outcome outcome) {
        @Nullable String details = ctx.attribute(DETAILS);
        String what = ctx.method().name() + " " + ctx.path() + (details == null ? "" : " (" + details + ")");
        audit.record(new AuditEvent(principal, action, what, outcome));
    }
}
