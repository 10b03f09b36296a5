package dev.trimtab.cli.common;

import dev.trimtab.client.Answer;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import dev.trimtab.contract.common.ApiChangeDto;
import dev.trimtab.contract.common.ApiEffectDto;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/** How a change is made. */
public final class ChangeOptions extends Arguments {
    /** A command waits so long for backends if the server chooses the time. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

    private final Supplier<String> comment =
            option("--comment TEXT", "the reason for the change, kept in the history, in up to 1,000 characters");

    private final Supplier<Boolean> dryRun =
            flag("--dry-run", "validates and prints the difference. Nothing is changed");

    private final Supplier<Integer> waitSeconds = option(
            "--wait SECONDS",
            "waits at most this long for the backend to apply the change. The exit code is 4 if a device then has different values",
            0);

    private final Supplier<Boolean> undoIfRefused =
            flag("--undo-if-refused", "waits, and undoes the change on all targets if a backend refuses it");

    private final Supplier<Boolean> noOverwrite = flag(
            "--no-overwrite",
            "refuses the change if it would overwrite a value that somebody else has set at a backend, or if that is not known");

    private final Supplier<Long> confirmSeconds = seconds(
            "--confirm-within TIME",
            "starts a rollback timer. The change is rolled back unless you run 'trimtab pending confirm' within this time, such as 90s or 10m");

    private final Supplier<String> idempotencyKey = option(
            "--idempotency-key KEY",
            "makes a retry safe: give the key of the earlier attempt, and the change is not made twice");

    private final Supplier<Boolean> requestsApproval = flag(
            "--request-approval",
            "opens a change request if a second user must approve the change. See 'trimtab requests'");

    private final Supplier<Boolean> proposes = flag(
            "--propose",
            "opens a change request for another user to commit, and commits nothing. See 'trimtab requests'");

    private final Supplier<Boolean> yes = flag("-y, --yes", ConsentOption.YES);
    private final ConsentOption consent = options(new ConsentOption());
    private boolean leavesDrift;

    /** The dry run that comes before a question. */
    ApiRequest forPlan(ApiRequest request) {
        return guarded(request).query("dry-run", "true");
    }

    private ApiRequest guarded(ApiRequest request) {
        return noOverwrite.get() ? request.query("no-overwrite", "true") : request;
    }

    /** As {@link ConsentOption#confirms}. */
    boolean confirms(Terminal terminal, ApiChangeDto preview) throws IOException {
        return consent.confirms(terminal, yes(), "Make this change?", preview, overwrites(preview) && !leavesDrift);
    }

    /** Notes that the change goes out in waves. They leave a target with drift as it is, unless the option itself allows to overwrite. */
    public void goInWaves() {
        leavesDrift = !consent.allowsAll(List.of("overwrite"));
    }

    ApiChangeDto withoutHarmThatWavesAvoid(ApiChangeDto preview) {
        return leavesDrift
                ? preview.withEffects(preview.effectsOrEmpty().stream()
                        .filter(effect -> !effect.kind().equals("overwrite"))
                        .toList())
                : preview;
    }

    /** Whether {@code --allow-effects} covers all harm that a preview lists. */
    boolean allows(ApiChangeDto preview) {
        return consent.allowsAll(preview.effectsOrEmpty().stream()
                        .map(ApiEffectDto::kind)
                        .toList())
                && (!overwrites(preview) || consent.allowsAll(List.of("overwrite")));
    }

    private static boolean overwrites(ApiChangeDto preview) {
        return preview.previewsOrEmpty().stream()
                .anyMatch(one -> !one.conflictsOrEmpty().isEmpty());
    }

    /** Sends a change with everything that the options ask for. */
    public Answer send(ApiClient api, ApiRequest request) {
        return api.send(consent.addTo(apply(request)));
    }

    /** Sends the request that starts a rollout or a verified change. */
    public Answer start(ApiClient api, ApiRequest request) {
        return api.send(consent.addTo(guarded(identified(request))));
    }

    boolean yes() {
        return yes.get();
    }

    public boolean dryRun() {
        return dryRun.get();
    }

    /** Whether the answer is to say what became of the change at the backends. */
    boolean waits() {
        return waitSeconds.get() > 0 || undoIfRefused.get();
    }

    /** Whether an option is given that only makes sense for a single transaction. */
    public boolean isOfOneTransaction() {
        return waits() || confirmSeconds.get() > 0 || proposes.get();
    }

    /** The request with the comment and an idempotency key. */
    private ApiRequest identified(ApiRequest request) {
        return commented(request)
                .header(
                        "Idempotency-Key",
                        idempotencyKey.get().isEmpty() ? UUID.randomUUID().toString() : idempotencyKey.get());
    }

    /** A header cannot carry every character of a comment; the query can. */
    private ApiRequest commented(ApiRequest request) {
        return comment.get().isEmpty() ? request : request.query("comment", comment.get());
    }

    private ApiRequest apply(ApiRequest given) {
        if (proposes.get() && (waits() || confirmSeconds.get() > 0)) {
            throw new WrongInputException(
                    "--propose cannot be used with --wait, --undo-if-refused or --confirm-within; the user who commits the change request can give those options");
        }
        ApiRequest request = guarded(proposes.get() ? given.query("propose", "true") : given);
        if (dryRun.get()) {
            return commented(request).query("dry-run", "true");
        }
        ApiRequest asked = identified(request);
        if (confirmSeconds.get() > 0) {
            asked = asked.query("confirm-within", Long.toString(confirmSeconds.get()));
        }
        if (undoIfRefused.get()) {
            asked = asked.query("undo-if-refused", "true").longerBy(LONGEST_WAIT);
        }
        List<String> preferences = new ArrayList<>(requestsApproval.get() ? List.of("request-approval") : List.of());
        if (waitSeconds.get() > 0) {
            preferences.add("wait=" + waitSeconds.get());
            asked = asked.longerBy(Duration.ofSeconds(waitSeconds.get()));
        }
        return preferences.isEmpty() ? asked : asked.header("Prefer", String.join(", ", preferences));
    }
}
