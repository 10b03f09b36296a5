package dev.trimtab.feature.alarms.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Tls;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** Posts one event at a time. Source: Standard Webhooks 1.0. */
record WebhookReceiver(URI address, Secrets secrets, String portal, HttpClients clients, InstantSource clock)
        implements Receiver {
    private static final int KEY_BYTES_MIN = 24;
    private static final int KEY_BYTES_MAX = 64;

    /**
     * What a webhook takes from its credentials.
     *
     * @param keys each signs an event: none, one, or two while the key changes
     */
    record Secrets(List<Webhook> keys, Map<String, String> headers, Tls tls) {
        static final Secrets NONE = new Secrets(List.of(), Map.of(), Tls.DEFAULT);

        private static final String OWN_HEADERS = "(?i)webhook-.*|content-(type|length)|connection|expect|host|upgrade";

        /** Throws {@link CredentialsException} if they are of no use. */
        static Secrets of(Route.Webhook settings, Credentials credentials) {
            Map<String, String> headers = new HashMap<>();
            for (String name : settings.headers()) {
                if (name.matches(OWN_HEADERS)) {
                    throw credentials.problem("they cannot set the header " + name);
                }
                headers.put(name, credentials.require(name).line());
            }
            Tls tls = credentials.tls();
            if (headers.isEmpty() && tls.equals(Tls.DEFAULT)) {
                credentials.require("secret");
            }
            return new Secrets(
                    Stream.of("secret", "previous-secret")
                            .filter(credentials::has)
                            .map(file -> key(credentials, file))
                            .toList(),
                    headers,
                    tls);
        }

        private static Webhook key(Credentials credentials, String file) {
            try {
                byte[] key = Base64.getDecoder().decode(credentials.line(file).replaceFirst("^whsec_", ""));
                if (key.length < KEY_BYTES_MIN || key.length > KEY_BYTES_MAX) {
                    throw new IllegalArgumentException();
                }
                return new Webhook(key);
            } catch (IllegalArgumentException | EmptyWebhookSecretException _) {
                throw credentials.problem("the file " + file + " is not whsec_ and 24 to 64 bytes in Base64");
            }
        }
    }

    @Override
    public int eventsMax() {
        return 1;
    }

    @Override
    public void send(List<Notice.Event> events) throws DeliveryException, InterruptedException {
        for (Notice.Event event : events) {
            long now = clock.instant().getEpochSecond();
            String id = "msg_" + event.id();
            String body = body(event);
            var request = HttpRequest.newBuilder(address)
                    .header("webhook-id", id)
                    .header("webhook-timestamp", Long.toString(now));
            secrets.headers().forEach(request::header);
            if (!secrets.keys().isEmpty()) {
                request.header("webhook-signature", signatures(id, now, body));
            }
            Receiver.post(clients, request, body, secrets.tls());
        }
    }

    private String body(Notice.Event event) {
        Notice notice = event.notice();
        ObjectNode body = Json.object()
                .put("type", event.type())
                .put("timestamp", event.time().toString());
        body.set("data", notice.details().put("link", notice.link(portal)));
        return body.toString();
    }

    private String signatures(String id, long time, String body) {
        var all = new StringJoiner(" ");
        try {
            for (Webhook key : secrets.keys()) {
                all.add(key.sign(id, time, body));
            }
        } catch (WebhookSigningException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA256", e);
        }
        return all.toString();
    }
}
