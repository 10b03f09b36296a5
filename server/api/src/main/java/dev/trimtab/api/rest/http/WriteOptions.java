package dev.trimtab.api.rest.http;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.changes.Choices;
import dev.trimtab.changes.How;
import dev.trimtab.changes.Options;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.Terms;
import io.javalin.http.Context;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the options of a change from its headers and its query. */
public final class WriteOptions {
    public static final String CONFIRM_WITHIN = "confirm-within";
    public static final Set<String> PARAMETERS =
            Set.of("dry-run", "propose", "comment", "undo-if-refused", "no-overwrite", Consent.OPTION, CONFIRM_WITHIN);

    private WriteOptions() {}

    /** The parameters of every change, and those of one kind of change. */
    public static Set<String> parametersAnd(String... others) {
        return Stream.concat(PARAMETERS.stream(), Stream.of(others)).collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Reads a request's options.
     *
     * @param query may have parameters of its own besides
     * @param verify the member of its body; null for none
     */
    public static Options of(Context ctx, Query query, RestSettings settings, @Nullable JsonNode verify) {
        Choices choices = choices(query, verify);
        Duration patience =
                wait(header(ctx, "Prefer"), settings).orElse(choices.undoesIfRefused() ? settings.waitDefault() : null);
        return new Options(
                terms(ctx, query),
                choices.how(() -> request(ctx, query)),
                patience,
                requestsApproval(ctx),
                ClientPresence.of(ctx)::hasEnded);
    }

    public static Terms terms(Context ctx, Query query) {
        String comment = query.text("comment");
        return new Terms(
                comment == null ? header(ctx, "Trimtab-Comment") : comment,
                header(ctx, "Idempotency-Key"),
                query.truth("dry-run", false),
                query.truth("no-overwrite", false),
                consent(query));
    }

    public static Choices choices(Query query, @Nullable JsonNode verify) {
        return new Choices(
                confirmWithin(query)
                        .map(within -> new Confirmation(newId(), within))
                        .orElse(null),
                query.truth("propose", false),
                query.truth("undo-if-refused", false),
                verify,
                query.optionalTime("start-at"),
                query.text("start-within") == null
                        ? null
                        : query.number("start-within", 1, How.Start.WITHIN_SECONDS_MAX, 0));
    }

    /** Returns the text by which a deferred change recognises a repeated request. */
    public static String request(Context ctx, Query query) {
        return query.text("start-at", "") + " " + ctx.body();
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
}
