package dev.trimtab.api.rest.http;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Consent;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How a change is to be made, as its headers and its query say.
 *
 * @param patience how long to wait for the backends; empty for not at all
 * @param requestsApproval whether a change that needs a second person becomes a request for approval
 * @param proposes whether it becomes a proposal, although its author may be allowed to commit it
 * @param undoIfRefused whether the whole transaction is undone if a backend refuses it meanwhile
 * @param noOverwrite whether it is refused if it may overwrite a value that somebody else has set at a backend
 * @param consent the destructive effects that it may have
 * @param confirmation null unless the change is undone if nobody confirms it in time
 * @param abandoned whether the client has left, so that nobody waits for the answer
 */
public record WriteOptions(
        String comment,
        String idempotencyKey,
        boolean dryRun,
        boolean requestsApproval,
        boolean proposes,
        Optional<Duration> patience,
        boolean undoIfRefused,
        boolean noOverwrite,
        Consent consent,
        @Nullable Confirmation confirmation,
        BooleanSupplier abandoned) {
    public static final String CONFIRM_WITHIN = "confirm-within";
    public static final Set<String> PARAMETERS =
            Set.of("dry-run", "propose", "comment", "undo-if-refused", "no-overwrite", Consent.OPTION, CONFIRM_WITHIN);

    /** The parameters of every change, and those of one kind of change. */
    public static Set<String> parametersAnd(String... others) {
        return Stream.concat(PARAMETERS.stream(), Stream.of(others)).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Reads a request's options.
     *
     * @param query may have parameters of its own besides
     */
    public static WriteOptions of(Context ctx, Query query, RestSettings settings) {
        String comment = query.text("comment");
        boolean undoes = query.truth("undo-if-refused", false);
        Optional<Duration> patience = wait(header(ctx, "Prefer"), settings);
        return new WriteOptions(
                comment == null ? header(ctx, "Trimtab-Comment") : comment,
                header(ctx, "Idempotency-Key"),
                query.truth("dry-run", false),
                requestsApproval(ctx),
                query.truth("propose", false),
                undoes ? patience.or(() -> Optional.of(settings.waitDefault())) : patience,
                undoes,
                query.truth("no-overwrite", false),
                consent(query),
                confirmWithin(query)
                        .map(within -> new Confirmation(newId(), within))
                        .orElse(null),
                ClientPresence.of(ctx)::hasEnded);
    }

    public static boolean requestsApproval(Context ctx) {
        return preferences(header(ctx, "Prefer")).anyMatch("request-approval"::equalsIgnoreCase);
    }

    public static Consent consent(Query query) {
        return Consent.parse(Objects.requireNonNullElse(query.text(Consent.OPTION), ""));
    }

    /** The time that a commit is to wait for its confirmation. */
    public static Optional<Duration> confirmWithin(Query query) {
        return query.text(CONFIRM_WITHIN) == null
                ? Optional.empty()
                : Optional.of(
                        Duration.ofSeconds(query.number(CONFIRM_WITHIN, 1, Confirmation.WITHIN_MAX.toSeconds(), 0)));
    }

    /** Short enough to type. It grants nothing. */
    private static String newId() {
        return UUID.randomUUID().toString().substring(0, 8);
    }

    private static String header(Context ctx, String name) {
        String value = ctx.header(name);
        return value == null ? "" : value;
    }

    private static Stream<String> preferences(String prefer) {
        return Stream.of(prefer.split("[,;]", -1)).map(String::strip);
    }

    /** RFC 7240: a preference that is not understood is left alone. */
    private static Optional<Duration> wait(String prefer, RestSettings settings) {
        for (String preference : preferences(prefer).toList()) {
            String[] parts = preference.split("=", 2);
            if (parts[0].strip().equalsIgnoreCase("wait")) {
                String seconds = parts.length == 2 ? parts[1].replace("\"", "").strip() : "";
                Duration wait = seconds.matches("\\d{1,9}")
                        ? Duration.ofSeconds(Long.parseLong(seconds))
                        : settings.waitDefault();
                return Optional.of(wait.compareTo(settings.waitMax()) > 0 ? settings.waitMax() : wait);
            }
        }
        return Optional.empty();
    }

    /** The caller as the author of this change. */
    public Principal author(Principal caller) {
        return proposes ? caller.as(Source.PROPOSAL) : caller;
    }

    public WriteOptions forDryRun() {
        return new WriteOptions(
                comment,
                idempotencyKey,
                true,
                requestsApproval,
                proposes,
                patience,
                undoIfRefused,
                noOverwrite,
                consent,
                confirmation,
                abandoned);
    }

    public WriteOptions waiting(Duration duration) {
        return new WriteOptions(
                comment,
                idempotencyKey,
                dryRun,
                requestsApproval,
                proposes,
                Optional.of(duration),
                undoIfRefused,
                noOverwrite,
                consent,
                confirmation,
                abandoned);
    }

    public WriteOptions allowing(Consent more) {
        return new WriteOptions(
                comment,
                idempotencyKey,
                dryRun,
                requestsApproval,
                proposes,
                patience,
                undoIfRefused,
                noOverwrite,
                consent.and(more),
                confirmation,
                abandoned);
    }

    public WriteOptions orNoOverwrite(boolean wanted) {
        return new WriteOptions(
                comment,
                idempotencyKey,
                dryRun,
                requestsApproval,
                proposes,
                patience,
                undoIfRefused,
                noOverwrite || wanted,
                consent,
                confirmation,
                abandoned);
    }

    public WriteOptions commented(String text) {
        return new WriteOptions(
                text,
                idempotencyKey,
                dryRun,
                requestsApproval,
                proposes,
                patience,
                undoIfRefused,
                noOverwrite,
                consent,
                confirmation,
                abandoned);
    }
}
