package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Cipher;
import javax.crypto.spec.SecretKeySpec;

/**
 * The keys of one card, inside the body of an object. As JSON it is only their fingerprint, so that ledger, comparisons and logs never
 * have more. A body that was read from a ledger has a plain text in its place. Source: ADR 105.
 */
final class SimKeys extends TextNode {

    private static final long serialVersionUID = 1;

    /** The member of a body. */
    static final String MEMBER = "fingerprint";

    private final transient String k;
    private final transient String opc;
    private final transient long firstSqn;

    /** The keys have 32 hexadecimal digits. */
    SimKeys(String imsi, String k, String opc, long firstSqn) {
        super(fingerprint(imsi, k, opc));
        this.k = k.toLowerCase(Locale.ROOT);
        this.opc = opc.toLowerCase(Locale.ROOT);
        this.firstSqn = firstSqn;
    }

    /** OPc is AES_K(OP) xor OP. Source: 3GPP TS 35.206, 4.1. */
    static String opc(String k, String op) {
        try {
            Cipher aes = Cipher.getInstance("AES/ECB/NoPadding");
            aes.init(Cipher.ENCRYPT_MODE, new SecretKeySpec(HexFormat.of().parseHex(k), "AES"));
            byte[] plain = HexFormat.of().parseHex(op);
            byte[] opc = aes.doFinal(plain);
            for (int i = 0; i < opc.length; i++) {
                opc[i] ^= plain[i];
            }
            return HexFormat.of().formatHex(opc);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java has no AES", e);
        }
    }

    /** Half of a SHA-256. Keys are 128 random bits, so nobody finds them by trying. */
    static String fingerprint(String imsi, String k, String opc) {
        try {
            byte[] text = (imsi + " " + k + " " + opc).toLowerCase(Locale.ROOT).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(text), 0, 16);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Java has no SHA-256", e);
        }
    }

    long firstSqn() {
        return firstSqn;
    }

    /** As a POST takes them. */
    ObjectNode request(long sqn) {
        return JsonNodeFactory.instance
                .objectNode()
                .put("key", k)
                .put("opc", opc)
                .put("sequenceNumber", "%012x".formatted(sqn));
    }

    /**
     * As a PUT takes them, in two forms. Each webconsole ignores the other one. Up to 1.8.7 it reads the whole record, and would store empty
     * keys without it.
     */
    ObjectNode replacement(long sqn) {
        ObjectNode body = request(sqn);
        ObjectNode whole = body.putObject("AuthenticationSubscription")
                .put("authenticationMethod", "5G_AKA")
                .put("authenticationManagementField", "8000")
                .put("sequenceNumber", body.path("sequenceNumber").asText());
        whole.putObject("permanentKey").put("permanentKeyValue", k);
        whole.putObject("opc").put("opcValue", opc);
        whole.putObject("milenage").putObject("op").put("opValue", "");
        return body;
    }
}
