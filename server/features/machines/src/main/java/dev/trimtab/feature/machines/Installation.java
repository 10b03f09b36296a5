package dev.trimtab.feature.machines;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import dev.trimtab.core.log.Codec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/**
 * The stored state of a machine's latest installation. No method leads back to {@code REQUESTED}.
 *
 * @param deadline of an open installation; otherwise the same as {@code since}
 * @param macs the hardware that it is about
 * @param tokenHash empty unless a report is expected
 */
record Installation(Phase phase, Instant since, Instant deadline, String message, List<String> macs, String tokenHash) {
    static final Codec<Installation> CODEC = Codec.json(Installation::encode, (_, json) -> decode(json));

    /** How long an overdue machine may still report. */
    private static final Duration GRACE = Duration.ofDays(1);

    enum Phase {
        REQUESTED,
        INSTALLING,
        READY,
        OVERDUE
    }

    static Installation requested(Instant now, Duration within, String by, List<String> macs) {
        return new Installation(Phase.REQUESTED, now, now.plus(within), "Requested by " + by + ".", macs, "");
    }

    static Installation installing(Instant now, Duration within, String mac, String token) {
        return new Installation(
                Phase.INSTALLING,
                now,
                now.plus(within),
                "It has asked for the installer at " + mac + ".",
                List.of(mac),
                hash(token));
    }

    static Installation ready(Instant now, String message, List<String> macs) {
        return new Installation(Phase.READY, now, now, message, macs, "");
    }

    Installation overdue(Instant time, String why) {
        return new Installation(Phase.OVERDUE, time, time, why, macs, tokenHash);
    }

    /** The installer has stopped, so no report is expected any more. */
    Installation failed(Instant now, String why) {
        return new Installation(Phase.OVERDUE, now, now, "The installer has failed. " + why, macs, "");
    }

    String status() {
        return phase.name().toLowerCase(Locale.ROOT);
    }

    /** Whether the machine got the installer and has not reported, however long ago. */
    boolean mayBeRunning() {
        return !tokenHash.isEmpty();
    }

    boolean isOpen() {
        return phase == Phase.REQUESTED || phase == Phase.INSTALLING;
    }

    boolean isLate(Instant now) {
        return isOpen() && !now.isBefore(deadline);
    }

    /** What time alone has made of it. */
    Installation at(Instant now) {
        if (!isLate(now)) {
            return this;
        }
        return overdue(
                deadline,
                phase == Phase.REQUESTED
                        ? "The request expired before the machine got the installer."
                        : "It has asked for the installer, and has not reported in time.");
    }

    boolean accepts(String token, Instant now) {
        return tokenHash.equals(hash(token)) && now.isBefore(deadline.plus(GRACE));
    }

    private static String hash(String token) {
        return Hashing.sha256().hashString(token, StandardCharsets.UTF_8).toString();
    }

    /** Returns the state as the model's container {@code installation}. */
    ObjectNode state() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("status", status())
                .put("since", since.toString())
                .put("message", message);
        return isOpen() ? json.put("deadline", deadline.toString()) : json;
    }

    private JsonNode encode() {
        ObjectNode json = state().put("deadline", deadline.toString()).put("token-hash", tokenHash);
        macs.forEach(json.putArray("macs")::add);
        return json;
    }

    private static Installation decode(JsonNode json) {
        return new Installation(
                Phase.valueOf(json.path("status").asText().toUpperCase(Locale.ROOT)),
                Instant.parse(json.path("since").asText()),
                Instant.parse(json.path("deadline").asText()),
                json.path("message").asText(),
                json.path("macs").valueStream().map(JsonNode::asText).toList(),
                json.path("token-hash").asText());
    }
}
