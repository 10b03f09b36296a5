package dev.trimtab.adapter.open5gs;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/**
 * The write-only values of a card. An empty text stands for a value that is not set. Keys are in lower case.
 *
 * @param firstSqn the sequence number for a card that no core has had
 */
record Secrets(String k, String opc, String op, String msisdn, long firstSqn) {
    /** What a preview has in place of a new write-only value. */
    static final String MASK = "(secret)";

    /** Tells one physical card from another with the same IMSI. */
    String card(String imsi) {
        return fingerprint(imsi, k);
    }

    String keysFingerprint() {
        return fingerprint(k, opc, op);
    }

    /** K makes it impossible to find the number by trying. */
    String msisdnFingerprint() {
        return fingerprint(k, msisdn);
    }

    /** The first 96 bits of a SHA-256. */
    static String fingerprint(String... values) {
        try {
            byte[] text = String.join(" ", values).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text), 0, 12);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return MASK;
    }
}
