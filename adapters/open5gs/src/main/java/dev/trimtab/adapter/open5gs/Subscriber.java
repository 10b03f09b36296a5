package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What the model says of one document. Its {@link #body} has only fingerprints of the secrets, so the ledger and the logs never have more.
 *
 * @param keys the fingerprint of the keys
 * @param msisdn the fingerprint of the phone number; empty for none
 * @param total the limit of all sessions together. Where it is not set, a session's rate is the lower of its own and the document's total
 * @param oldAddresses the fixed addresses that a document has only in the field of Open5GS before 2.7.0
 * @param secrets null if it was read from the ledger
 */
record Subscriber(
        String keys,
        String msisdn,
        String amf,
        boolean isSuspended,
        List<Session> sessions,
        Limit total,
        List<String> oldAddresses,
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

    static Subscriber of(
            Secrets secrets,
            String amf,
            boolean isSuspended,
            List<Session> sessions,
            Limit total,
            List<String> oldAddresses) {
        return new Subscriber(
                secrets.keysFingerprint(),
                secrets.msisdn().isEmpty() ? "" : secrets.msisdnFingerprint(),
                amf,
                isSuspended,
                sessions.stream().sorted(Session.ORDER).toList(),
                total,
                oldAddresses,
                secrets);
    }

    static ObjectKey key(URI database, String imsi) {
        return new ObjectKey(KIND, database, imsi);
    }

    /** Reads a {@link #body}. */
    static Subscriber of(JsonNode body) {
        return new Subscriber(
                body.path("keys").asText(),
                body.path("msisdn").asText(),
                body.path("amf").asText(),
                body.has("suspended"),
                body.path("sessions").valueStream().map(Session::of).toList(),
                Limit.of(body.path("total")),
                body.path("old-addresses").valueStream().map(JsonNode::asText).toList(),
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
        sessions.forEach(session -> body.withArrayProperty("sessions").add(session.json()));
        total.putInto(body, "total");
        oldAddresses.forEach(address -> body.withArrayProperty("old-addresses").add(address));
        return body;
    }

    Subscriber with(List<Session> others, Limit otherTotal) {
        return new Subscriber(
                keys,
                msisdn,
                amf,
                isSuspended,
                others.stream().sorted(Session.ORDER).toList(),
                otherTotal,
                List.of(),
                secrets);
    }

    /** Stays as it is without its secrets. */
    Subscriber withMsisdn(String number) {
        return secrets == null
                ? this
                : of(
                        new Secrets(secrets.k(), secrets.opc(), secrets.op(), number, secrets.firstSqn()),
                        amf,
                        isSuspended,
                        sessions,
                        total,
                        oldAddresses);
    }

    Subscriber mapOptions(UnaryOperator<SessionOptions> map) {
        return new Subscriber(
                keys,
                msisdn,
                amf,
                isSuspended,
                sessions.stream().map(one -> one.with(map.apply(one.options()))).toList(),
                total,
                oldAddresses,
                secrets);
    }

    /** This document in the terms of a configuration: without what that leaves to the operator, and with its numbers if the order fits them. */
    Subscriber seenAs(Subscriber wanted) {
        List<Session> found = new ArrayList<>();
        List<Session> numbered = new ArrayList<>();
        for (Session session : inOrder(sessions)) {
            Optional<Session> asked = session.in(wanted.sessions);
            SessionOptions options = asked.map(Session::options).orElse(SessionOptions.NONE);
            boolean hidesAddress = oldAddresses.contains(session.address())
                    && asked.map(Session::address).orElse("").isEmpty();
            Session seen = session.with(
                            wanted.total.choose(session.rate(), session.rate().atMost(total)))
                    .at(hidesAddress ? "" : session.address(), session.networks());
            SessionOptions own = session.options().within(options);
            found.add(seen.with(own.withOrderOf(session.options())));
            numbered.add(seen.with(own.withOrderOf(options)));
        }
        return with(inOrder(numbered).equals(numbered) ? numbered : found, wanted.total.choose(total, Limit.NONE));
    }

    static List<Session> inOrder(List<Session> sessions) {
        return Session.arranged(sessions).stream().flatMap(List::stream).toList();
    }

    /** Whether a document has all of this. */
    boolean isHeldBy(Subscriber held) {
        return agreesWith(held.seenAs(this));
    }

    /** Whether a document has these sessions, and this total rate. */
    boolean isServedBy(Subscriber held) {
        return hasServiceOf(held.seenAs(this));
    }

    /** Compares with one in the same terms. A phone number that the card does not have is the operator's own. */
    boolean agreesWith(Subscriber other) {
        return keys.equals(other.keys)
                && hasMsisdnOf(other)
                && amf.equals(other.amf)
                && isSuspended == other.isSuspended
                && hasServiceOf(other);
    }

    boolean hasServiceOf(Subscriber other) {
        return sessions.equals(other.sessions) && total.equals(other.total);
    }

    /** See {@link SessionEntry#key}. */
    Set<String> sessionKeys() {
        return sessions.stream().map(SessionEntry::key).collect(Collectors.toSet());
    }

    /** The total rate that its sessions need. */
    Limit highestRate() {
        return Limit.highest(sessions.stream().map(Session::rate));
    }

    /** Whether its total rate keeps a session from its own. */
    boolean isCapped() {
        return !total.choose(highestRate().atMost(total), highestRate()).equals(highestRate());
    }

    /** Its sessions and its total rate, for people. */
    String service() {
        return sessions + (total.equals(Limit.NONE) ? "" : ", together " + total);
    }

    /**
     * A document with only what has changed since {@code before}. The rest stays as others have set it.
     *
     * @param held in the terms of {@code before}
     */
    Subscriber onto(Subscriber held, Subscriber before) {
        boolean hasNewSecrets = !keys.equals(before.keys) || !msisdn.equals(before.msisdn);
        return new Subscriber(
                keys.equals(before.keys) ? held.keys : keys,
                hasNewSecrets ? msisdn : held.msisdn,
                amf.equals(before.amf) ? held.amf : amf,
                isSuspended == before.isSuspended ? held.isSuspended : isSuspended,
                Session.merged(before.sessions, sessions, held.sessions),
                held.total.changed(before.total, total),
                List.of(),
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
