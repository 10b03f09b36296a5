package dev.trimtab.grpc;

import io.grpc.Status;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;

/** Says why a call failed: in the peer's own words where it gave any, and without gRPC's terms. */
public final class StatusReason {
    private static final Pattern CONNECTION_LOST = Pattern.compile(
            "io exception|Network closed|Keepalive failed|(Subc|C)hannel (shutdown|closed)|channel closed|.{0,40}(RST_STREAM|GOAWAY)");

    private static final Pattern TIMEOUT = Pattern.compile("(?i)deadline|context timed out");

    private static final Pattern UNKNOWN_METHOD = Pattern.compile("Method (not found: \\S+|\\S+ is unimplemented)");

    /** Servers in Go put this before an error that they pass on. */
    private static final Pattern GO_PREFIX = Pattern.compile("rpc error: code = \\w+ desc = ");

    private StatusReason() {}

    public static String of(Status status) {
        String text =
                GO_PREFIX.matcher(Objects.toString(status.getDescription(), "")).replaceAll("");
        if (text.isBlank()
                || UNKNOWN_METHOD.matcher(text).matches()
                || (status.getCode() == Status.Code.DEADLINE_EXCEEDED
                        && TIMEOUT.matcher(text).find())) {
            return of(status.getCode());
        }
        return CONNECTION_LOST.matcher(text).lookingAt() ? "the connection failed or was closed" : text;
    }

    private static String of(Status.Code code) {
        return switch (code) {
            case DEADLINE_EXCEEDED -> "it did not answer in time";
            case UNAVAILABLE -> "it is not available";
            case UNIMPLEMENTED -> "it does not support this request";
            case UNAUTHENTICATED -> "it refuses the login";
            case UNKNOWN, INTERNAL -> "it failed, and gave no reason";
            default -> code.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }
}
