package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import java.net.URI;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the model says of one document. Its {@link #body} has only fingerprints of the secrets, so the ledger and the logs never have more.
 *
 * @param keys the fingerprint of the keys
 * @param msisdn the fingerprint of the phone number; empty for none
 * @param secrets null if it was read from the ledger
 */
record Subscriber(
        String keys,
        String msisdn,
        String amf,
        boolean isSuspended,
        List<Session> sessions,
        @Nullable Secrets secrets) {
    static final ObjectKind KIND = new ObjectKind(1, "subscriber", true);

    /** Takes the secrets along in memory. As JSON it is only their fingerprint. */
    private static final class KeysNode extends TextNode {
        private static final long serialVersionUID = 1;
        private final transient Secrets secrets;

        private KeysNode(String fingerprint, Secrets secrets) {
            super(fingerprint);
            this.secrets = secrets;
        }
    }

    static Subscriber of(Secrets secrets, String amf, boolean isSuspended, List<Session> sessions) {
        return new Subscriber(
                secrets.keysFingerprint(),
                secrets.msisdn().isEmpty() ? "" : secrets.msisdnFingerprint(),
                amf,
                isSuspended,
                sessions.stream().sorted(Session.ORDER).toList(),
                secrets);
    }

    static ObjectKey key(URI database, String imsi) {
        return new ObjectKey(KIND, database, imsi);
    }

    /** Reads a {@link #body}. */
    static Subscriber of(JsonNode body) {
        List<Session> sessions = body.path("sessions")
                .valueStream()
                .map(session -> new Session(
                        session.path("sst").asInt(),
                        session.path("sd").asInt(),
                        session.path("dnn").asText(),
                        session.path("qci").asInt(),
                        session.path("arp").asInt(),
                        session.path("up").asLong(),
                        session.path("down").asLong(),
                        session.path("address").asText(),
                        session.path("networks")
                                .valueStream()
                                .map(JsonNode::asText)
                                .toList()))
                .toList();
        return new Subscriber(
                body.path("keys").asText(),
                body.path("msisdn").asText(),
                body.path("amf").asText(),
                body.has("suspended"),
                sessions,
                body.path("keys") instanceof KeysNode node ? node.secrets : null);
    }

    ObjectNode body() {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("amf", amf);
        body.set("keys", secrets == null ? new TextNode(keys) : new KeysNode(keys, secrets));
        if (!msisdn.isEmpty()) {
            body.put("msisdn", msisdn);
        }
        if (isSuspended) {
            body.put("suspended", true);
        }
        for (Session session : sessions) {
            ObjectNode json = body.withArrayProperty("sessions")
                    .addObject()
                    .put("sst", session.sst())
                    .put("sd", session.sd())
                    .put("dnn", session.dnn())
                    .put("qci", session.qci())
                    .put("arp", session.arp())
                    .put("up", session.uplink())
                    .put("down", session.downlink());
            if (!session.address().isEmpty()) {
                json.put("address", session.address());
            }
            session.networks()
                    .forEach(network -> json.withArrayProperty("networks").add(network));
        }
        return body;
    }

    /** Whether a document has all of this. A phone number that the card does not have is the operator's own. */
    boolean isHeldBy(Subscriber held) {
        return keys.equals(held.keys)
                && hasMsisdnOf(held)
                && amf.equals(held.amf)
                && isSuspended == held.isSuspended
                && sessions.equals(held.sessions);
    }

    /** A document with only what has changed since {@code before}. The rest stays as others have set it. */
    Subscriber onto(Subscriber held, Subscriber before) {
        boolean hasNewSecrets = !keys.equals(before.keys) || !msisdn.equals(before.msisdn);
        return new Subscriber(
                keys.equals(before.keys) ? held.keys : keys,
                hasNewSecrets ? msisdn : held.msisdn,
                amf.equals(before.amf) ? held.amf : amf,
                isSuspended == before.isSuspended ? held.isSuspended : isSuspended,
                Session.merged(before.sessions, sessions, held.sessions),
                hasNewSecrets ? secrets : null);
    }

    /** Its fixed addresses, and the networks behind it. */
    Set<String> addresses() {
        return sessions.stream()
                .flatMap(session -> Stream.concat(Stream.of(session.address()), session.networks().stream()))
                .filter(address -> !address.isEmpty())
                .collect(Collectors.toSet());
    }

    boolean hasMsisdnOf(Subscriber held) {
        return msisdn.isEmpty() || msisdn.equals(held.msisdn);
    }
}
