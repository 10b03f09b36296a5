package dev.trimtab.cli.common;

import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.WrongInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine.Option;

/** How a change is made. */
public final class ChangeOptions {
    /** For backends, where the server chooses. */
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(60);

    @Option(
            names = "--comment",
            paramLabel = "TEXT",
            description = "the reason for the change, kept in the history; up to 1,000 characters")
    private String comment = "";

    @Option(names = "--dry-run", description = "validates and prints the difference; nothing is changed")
    private boolean dryRun;

    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description =
                    "waits at most this long for the backend to apply the change; the exit code is 4 if a device then has different values")
    private int waitSeconds;

    @Option(
            names = "--undo-if-refused",
            description = "waits, and undoes the change on all targets if a backend refuses it")
    private boolean undoIfRefused;

    @Option(
            names = "--confirm-within",
            paramLabel = "TIME",
            converter = Seconds.class,
            description = "undoes the change unless 'pending confirm' follows within this time, such as 90s or 10m")
    private long confirmSeconds;

    @Option(
            names = "--idempotency-key",
            paramLabel = "KEY",
            description = "makes a retry safe: give the key of the earlier attempt, and the change is not made twice")
    private String idempotencyKey = "";

    @Option(
            names = "--request-approval",
            description = "requests an approval if the change needs a second person; see 'requests'")
    private boolean requestsApproval;

    @Option(
            names = "--propose",
            description = "commits nothing; the change waits for another person to commit it; see 'requests'")
    private boolean proposes;

    @Option(
            names = {"-y", "--yes"},
            description = "does not ask for confirmation, even for an effect that an undo cannot repair")
    private boolean yes;

    boolean yes() {
        return yes;
    }

    public boolean dryRun() {
        return dryRun;
    }

    /** Whether the answer is to say what became of the change at the backends. */
    boolean waits() {
        return waitSeconds > 0 || undoIfRefused;
    }

    /** Whether an option is given that only makes sense for a single transaction. */
    public boolean isOfOneTransaction() {
        return waits() || confirmSeconds > 0 || proposes;
    }

    /** The request with the comment and an idempotency key. */
    public ApiRequest identified(ApiRequest request) {
        return commented(request)
                .header(
                        "Idempotency-Key",
                        idempotencyKey.isEmpty() ? UUID.randomUUID().toString() : idempotencyKey);
    }

    /** A header cannot carry every character of a comment; the query can. */
    private ApiRequest commented(ApiRequest request) {
        return comment.isEmpty() ? request : request.query("comment", comment);
    }

    /** The request with everything that the options ask for. */
    public ApiRequest apply(ApiRequest given) {
        if (proposes && (waits() || confirmSeconds > 0)) {
            throw new WrongInputException(
                    "--propose cannot be used with --wait, --undo-if-refused or --confirm-within; whoever commits the proposal can give those");
        }
        ApiRequest request = proposes ? given.query("propose", "true") : given;
        if (dryRun) {
            return commented(request).query("dry-run", "true");
        }
        ApiRequest asked = identified(request);
        if (confirmSeconds > 0) {
            asked = asked.query("confirm-within", Long.toString(confirmSeconds));
        }
        if (undoIfRefused) {
            asked = asked.query("undo-if-refused", "true").longerBy(LONGEST_WAIT);
        }
        List<String> preferences = new ArrayList<>(requestsApproval ? List.of("request-approval") : List.of());
        if (waitSeconds > 0) {
            preferences.add("wait=" + waitSeconds);
            asked = asked.longerBy(Duration.ofSeconds(waitSeconds));
        }
        return preferences.isEmpty() ? asked : asked.header("Prefer", String.join(", ", preferences));
    }
}
