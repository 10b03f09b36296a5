package dev.trimtab.feature.alarms.route;

import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Tls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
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

    /** Posts JSON. The answer's body is not told: it is another system's text. */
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
                throw new DeliveryException(host + " answers " + answer.statusCode());
            }
            return answer.body();
        } catch (IOException e) {
            throw new DeliveryException(
                    host + (e instanceof ConnectException ? " takes no connections" : " does not answer: " + e));
        } catch (TimeoutException _) {
            throw new DeliveryException(host + " does not answer within " + TIMEOUT.toSeconds() + " s");
        }
    }
}
