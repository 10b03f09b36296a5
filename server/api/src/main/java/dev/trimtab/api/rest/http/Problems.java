package dev.trimtab.api.rest.http;

import dev.trimtab.core.command.BlockedException;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.ConsentRequiredException;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.timeline.edit.TransactionJson;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Translates every failure into a status and a problem; nothing else does. */
public final class Problems {
    private static final Logger log = LoggerFactory.getLogger(Problems.class);

    private static final int EFFECTS_MAX = 1000;
    private static final String BEARER = "Bearer realm=\"trimtab\"";
    private static final String BASIC = "Basic realm=\"trimtab\", charset=\"UTF-8\"";

    /** A browser logs each 404 as an error, even if the page expects that the resource may be missing. */
    private static final String QUIET_404 = "not-found=200";

    private Problems() {}

    public static void register(RoutesConfig routes) {
        routes.exception(FailureException.class, (e, ctx) -> write(ctx, of(e.failure(), ctx)));
        routes.exception(BlockedException.class, (e, ctx) -> {
            Problem problem = of(e.failure(), ctx).with("check", e.check().word());
            write(ctx, e.branch().isEmpty() ? problem : problem.with("branch", e.branch()));
        });
        routes.exception(ConsentRequiredException.class, (e, ctx) -> write(ctx, of(e)));
        routes.exception(ProblemException.class, (e, ctx) -> write(ctx, e.problem()));
        routes.exception(HttpResponseException.class, (e, ctx) -> {
            e.getDetails().forEach((name, value) -> allow(ctx, name, value));
            write(ctx, ofStatus(e.getStatus(), String.valueOf(e.getMessage())));
        });
        routes.exception(
                ClientLeftException.class, (e, _) -> log.atDebug().setCause(e).log("a client has left"));
        routes.exception(Exception.class, (e, ctx) -> write(ctx, of(new Failure.Internal(e))));
    }

    private static Problem of(ConsentRequiredException refusal) {
        String detail =
                refusal.failure().message() + ": add ?" + Consent.OPTION + "=" + refusal.needed() + " to the URL";
        return Problem.of(409, "consent-required", "The change has effects that the request does not allow", detail)
                .with("check", refusal.check().word())
                .with(
                        "effects",
                        refusal.effects().stream()
                                .limit(EFFECTS_MAX)
                                .map(TransactionJson::effect)
                                .toList())
                .with(Consent.OPTION, refusal.needed().words());
    }

    /** A conditional request that failed on its condition has a status of its own: RFC 9110 section 15.5.13. */
    private static Problem of(Failure failure, Context ctx) {
        boolean conditional = switch (failure) {
            case Failure.Conflict _ -> ctx.header("If-Match") != null;
            case Failure.FailedPrecondition _ -> ctx.header("If-None-Match") != null;
            default -> false; // other failures do not depend on conditions
        };
        return conditional ? of(failure).as(412, "precondition-failed") : of(failure);
    }

    public static Problem of(Failure failure) {
        String detail = failure.message();
        return switch (failure) {
            case Failure.Unauthenticated _ ->
                Problem.of(401, "unauthenticated", "It is not known who sent the request", detail);
            case Failure.Denied _ -> Problem.of(403, "denied", "Not allowed", detail);
            case Failure.NotFound _ -> Problem.of(404, "not-found", "Not found", detail);
            case Failure.UnknownNode unknown ->
                Problem.of(404, "not-found", "The model has no such node", detail)
                        .with("path", unknown.path().toString());
            case Failure.Malformed malformed ->
                Problem.of(400, "malformed", "The request is malformed", detail)
                        .with("path", malformed.path().toString());
            case Failure.Invalid invalid ->
                Problem.of(422, "invalid", title(invalid), detail)
                        .with("target", invalid.target().value())
                        .with("violations", Problem.violations(invalid.violations()));
            case Failure.Unsupported _ -> Problem.of(501, "unsupported", "Not supported", detail);
            case Failure.Conflict conflict ->
                Problem.of(409, "conflict", "Another change came first", detail)
                        .with("target", conflict.target().value())
                        .with("base", conflict.base().value())
                        .with("actual", conflict.actual().value());
            case Failure.KeyReused reused -> {
                Problem problem =
                        Problem.of(422, "key-reused", "The idempotency key stands for another change", detail);
                yield reused.transaction() == 0 ? problem : problem.with("transaction", reused.transaction());
            }
            case Failure.FailedPrecondition(var _, var conflicts) -> {
                Problem problem = Problem.of(409, "failed-precondition", "Something else must be done first", detail);
                yield conflicts.isEmpty() ? problem : problem.with("conflicts", Problem.places(conflicts));
            }
            case Failure.GuardRail(String loop, String reason, String rule, var _) -> {
                Problem problem = Problem.of(409, "guard-rail", "The loop may not make this change", detail)
                        .with("loop", loop)
                        .with("reason", reason);
                yield rule.isEmpty() ? problem : problem.with("rule", rule);
            }
            case Failure.Proposed(String loop, String changeSet) ->
                Problem.of(409, "proposed", "The change waits for a reviewer", detail)
                        .with("loop", loop)
                        .with("change-set", changeSet);
            case Failure.ApprovalRequired required -> {
                Problem problem = Problem.of(409, "approval-required", "A second person has to approve", detail);
                yield required.request().isEmpty() ? problem : problem.with("approval", required.request());
            }
            case Failure.Refused refused -> {
                Problem problem = Problem.of(502, "refused", "A backend refused the change", detail)
                        .with("target", refused.target().value())
                        .with("transaction", refused.transaction());
                yield refused.undoneBy() == 0 ? problem : problem.with("undone-by", refused.undoneBy());
            }
            case Failure.ActionFailed failed ->
                failed.isUnanswered()
                        ? Problem.of(504, "outcome-unknown", "The outcome is not known", detail)
                        : Problem.of(502, "action-failed", "The action has failed", detail);
            case Failure.NoRoom full ->
                Problem.of(429, "no-room", "There is no room for this", detail)
                        .with("target", full.target().value());
            case Failure.Throttled throttled ->
                Problem.of(429, "throttled", "Too much at once", detail).retryAfter(throttled.retryAfter());
            case Failure.Unavailable unavailable ->
                Problem.of(503, "unavailable", "Not available now", detail).retryAfter(unavailable.retryAfter());
            case Failure.OutcomeUnknown(String id) -> {
                Problem problem = Problem.of(504, "outcome-unknown", "The outcome is not known", detail);
                yield id.isEmpty() ? problem : problem.with("transaction", Long.parseLong(id));
            }
            case Failure.Internal internal -> {
                log.atError()
                        .addKeyValue("reference", internal.reference())
                        .setCause(internal.detail())
                        .log("a request failed");
                yield Problem.of(500, "internal", "A defect of the server", detail)
                        .with("reference", internal.reference());
            }
        };
    }

    /** What HTTP itself refuses. */
    static Problem ofStatus(int status, String detail) {
        return switch (status) {
            case 404 -> Problem.of(404, "not-found", "Not found", "there is no such resource");
            case 405 -> Problem.of(405, "method-not-allowed", "The resource does not know this method", detail);
            case 406 -> Problem.of(406, "not-acceptable", "No representation that is accepted", detail);
            case 412 -> Problem.of(412, "precondition-failed", "The condition does not hold", detail);
            case 413 -> Problem.of(413, "too-large", "The body is too large", detail);
            case 414 -> Problem.of(414, "too-large", "The URL is too long", detail);
            case 415 -> Problem.of(415, "unsupported-media-type", "The media type is not known", detail);
            case 431 -> Problem.of(431, "too-large", "The header is too large", detail);
            case 503 ->
                Problem.of(503, "unavailable", "Not available now", detail).retryAfter(Duration.ofSeconds(1));
            default ->
                status < 500
                        ? Problem.of(status, "malformed", "The request is malformed", detail)
                        : Problem.of(500, "internal", "A defect of the server", "the request failed");
        };
    }

    static void write(Context ctx, Problem problem) {
        boolean isQuiet = problem.status() == 404 && QUIET_404.equals(ctx.header("Prefer"));
        if (isQuiet) {
            ctx.header("Preference-Applied", QUIET_404);
        }
        if (problem.status() == 401) {
            ctx.header("WWW-Authenticate", isOfScript(ctx) ? BEARER : BEARER + ", " + BASIC);
        }
        problem.retryAfter().ifPresent(wait -> ctx.header("Retry-After", Long.toString(seconds(wait))));
        ctx.removeHeader("ETag");
        ctx.status(isQuiet ? 200 : problem.status())
                .contentType(Problem.CONTENT_TYPE)
                .header("Cache-Control", "no-store")
                .result(Json.bytes(problem.body(ctx.req().getRequestURI())));
    }

    /** Whether a page's script sent the request: told of Basic, the browser would open a dialog of its own over the page. */
    private static boolean isOfScript(Context ctx) {
        String mode = ctx.header("Sec-Fetch-Mode");
        return mode == null ? ctx.queryParam("cookie") != null : !mode.equals("navigate");
    }

    private static long seconds(Duration wait) {
        return Math.max(1, wait.plusMillis(999).toSeconds());
    }

    private static void allow(Context ctx, String name, String value) {
        if (name.equals("availableMethods")) {
            ctx.header("Allow", value);
        }
    }

    private static String title(Failure.Invalid invalid) {
        if (invalid.violations().stream().anyMatch(one -> one.rule().equals("policy"))) {
            return "The policy does not allow the change";
        }
        return invalid.violations().stream().anyMatch(one -> one.rule().equals("file"))
                ? "The file has faults"
                : "The configuration would break the model";
    }
}
