package dev.trimtab.feature.alarms.route;

import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Tls;
import dev.trimtab.core.port.alarm.Finding;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/** One way to tell somebody. */
interface Receiver {
    Duration TIMEOUT = Duration.ofSeconds(10);

    /** How many events one {@link #send} takes. For people, a flood is one message, which names the first ones. */
    default int eventsMax() {
        return 10_000;
    }

    /** Returns when the receiver has taken all of them. */
    void send(List<Notice.Event> events) throws DeliveryException, InterruptedException;

    /** Posts JSON. */
    static void post(HttpClients clients, HttpRequest.Builder request, String body, Tls tls)
            throws DeliveryException, InterruptedException {
        call(clients, request.header("Content-Type", "application/json"), body, tls);
    }

    /** Posts anything, and gives the body of a successful answer. */
    static byte[] call(HttpClients clients, HttpRequest.Builder request, String body, Tls tls)
            throws DeliveryException, InterruptedException {
        HttpRequest built =
                request.POST(HttpRequest.BodyPublishers.ofString(body)).build();
        String host = built.uri().getAuthority();
        try {
            var answer = clients.send(built, tls, TIMEOUT, 1 << 20);
            if (answer.statusCode() / 100 != 2) {
                String message = host + " answers " + answer.statusCode() + explanation(answer.body());
                throw Set.of(429, 502, 503, 504).contains(answer.statusCode())
                        ? new DeliveryException(
                                message,
                                retryAfter(answer.headers()
                                        .firstValue("Retry-After")
                                        .orElse("")))
                        : new DeliveryException(message);
            }
            return answer.body();
        } catch (IOException e) {
            throw new DeliveryException(
                    host
                            + (e instanceof ConnectException
                                    ? " takes no connections"
                                    : " does not answer: " + Objects.requireNonNullElse(e.getMessage(), e)),
                    Duration.ZERO);
        } catch (TimeoutException _) {
            throw new DeliveryException(host + " does not answer within " + TIMEOUT.toSeconds() + " s", Duration.ZERO);
        }
    }

    /** The start of an error's body. A long word with a digit may be a key that the receiver repeats, and is left out. */
    private static String explanation(byte[] body) {
        String text = new String(body, 0, Math.min(body.length, 1000), StandardCharsets.UTF_8)
                .replaceAll("\\s+", " ")
                .replaceAll("(?i)(bearer|basic) [^ \"]+|(?=[\\w+/=.~-]*\\d)[\\w+/=.~-]{16,}", "...")
                .strip();
        return text.isEmpty() || text.startsWith("<") ? "" : ": " + Finding.printable(text, 200);
    }

    /** Seconds or a date (RFC 9110), and at most ten minutes. */
    private static Duration retryAfter(String header) {
        try {
            return Duration.ofSeconds(Math.clamp(
                    header.matches("\\d{1,9}")
                            ? Long.parseLong(header)
                            : Duration.between(
                                            Instant.now(),
                                            ZonedDateTime.parse(header, DateTimeFormatter.RFC_1123_DATE_TIME))
                                    .toSeconds(),
                    0,
                    600));
        } catch (DateTimeException _) {
            return Duration.ZERO;
        }
    }
}
