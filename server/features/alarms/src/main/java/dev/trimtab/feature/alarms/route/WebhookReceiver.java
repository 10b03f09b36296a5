package dev.trimtab.feature.alarms.route;

import java.util.Base64;
import dev.trimtab.connections.HttpClients;
import java.net.http.HttpRequest;
import java.time.Instant;
import java.time.InstantSource;
import dev.trimtab.api.rest.http.Json;
import java.util.List;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.EmptyWebhookSecretException;
import com.standardwebhooks.exceptions.WebhookSigningException;
import dev.trimtab.connections.Credentials;

/** Posts one signed event at a time. Source: Standard Webhooks 1.0. */
record WebhookReceiver(URI address, Credentials credentials, String portal, HttpClients clients, InstantSource clock) implements Receiver {
    private static final int KEY_BYTES_MIN = 24;
    private static final int KEY_BYTES_MAX = 64;

    @Override
    public int eventsMax() { return 1; }

    @Override
    public void send(List<Notice.Event> events) throws DeliveryException, InterruptedException {
        for (Notice.Event event : events) {
            Instant now = clock.instant();
            String id = "msg_" + event.id();
            String body = body(event, now);
            var request = HttpRequest.newBuilder(address)
                    .header("webhook-id", id)
                    .header("webhook-timestamp", Long.toString(now.getEpochSecond()))
                    .header("webhook-signature", signature(id, now, body));
            Receiver.post(clients, request, body, credentials.tls());
        }
    }

    private String body(Notice.Event event, Instant now) {
        Notice notice = event.notice();
        ObjectNode body = Json.object().put("type", event.type()).put("timestamp", now.toString());
        body.putObject("data")
                .put("target", notice.target())
                .put("resource", notice.resource())
                .put("type", notice.type())
                .put("qualifier", notice.qualifier())
                .put("severity", notice.severity())
                .put("text", notice.text())
                .put("advice", notice.advice())
                .put("since", notice.since())
                .put("link", notice.link(portal));
        return body.toString();
    }

    private String signature(String id, Instant time, String body) throws DeliveryException {
        String secret = credentials.require("secret").line();
        try {
            byte[] key = Base64.getDecoder().decode(secret.replaceFirst("^whsec_", ""));
            if (key.length < KEY_BYTES_MIN || key.length > KEY_BYTES_MAX) {
                throw new IllegalArgumentException();
            }
            return new Webhook(key).sign(id, time.getEpochSecond(), body);
        } catch (IllegalArgumentException | EmptyWebhookSecretException | WebhookSigningException _) {
            throw new DeliveryException("the file secret of the credentials '" + credentials.name() + "' is not whsec_ and 24 to 64 bytes in Base64");
        }
    }
}
