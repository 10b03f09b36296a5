package dev.trimtab.feature.alarms.route;

import java.net.ConnectException;
import java.time.Duration;
import dev.trimtab.connections.HttpClients;
import java.net.http.HttpRequest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeoutException;
import dev.trimtab.connections.Tls;
/** One way to tell somebody. */
interface Receiver {
    Duration TIMEOUT = Duration.ofSeconds(10);

    /** How many events one {@link #send} takes. */
    int eventsMax();

    /** Returns when the receiver has taken all of them. */
    void send(List<Notice.Event> events) throws DeliveryException, InterruptedException;

    

    /** Posts JSON. The answer's body is not told: it is another system's text. */
    static void post(HttpClients clients, HttpRequest.Builder request, String body, Tls tls) throws DeliveryException, InterruptedException {
        HttpRequest built = request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body)).build();
        String host = built.uri().getAuthority();
        try {
            int status = clients.send(built, tls, TIMEOUT, 1 << 20).statusCode();
            if (status / 100 != 2) {
                throw new DeliveryException(host + " answers " + status);
            }
        } catch (IOException e) {
            throw new DeliveryException(host + (e instanceof ConnectException ? " takes no connections" : " does not answer: " + e));
        } catch (TimeoutException _) {
            throw new DeliveryException(host + " does not answer within " + TIMEOUT.toSeconds() + " s");
        }
    }
}
