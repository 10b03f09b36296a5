package dev.trimtab.cli.credentials;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import dev.trimtab.cli.common.DeviceAddress;
import dev.trimtab.connections.proxy.ProxiedUri;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * One host of a line of {@code known_hosts}.
 *
 * @param marker such as {@code @revoked}; empty for none
 */
record PinnedKey(String marker, String host, String type, String key) {
    /** All devices that call home have this in place of a host. */
    private static final String CALL_HOME = "call-home";

    private static final Pattern LINE =
            Pattern.compile("(?m)^\\h*+(?:(@\\S++)\\h++)?([^#\\s]\\S*+)\\h++(\\S++)\\h++(AAAA[A-Za-z0-9+/=]++)");

    static List<PinnedKey> parse(String file) {
        return LINE.matcher(file)
                .results()
                .flatMap(line -> hosts(line.group(2))
                        .map(host -> new PinnedKey(
                                requireNonNullElse(line.group(1), ""), host, line.group(3), line.group(4))))
                .toList();
    }

    /** A negated host has to stay with its pattern. */
    private static Stream<String> hosts(String list) {
        return list.contains("!") ? Stream.of(list) : Stream.of(list.split(",", -1));
    }

    /** The name in {@code known_hosts} of a host on the command line. */
    static String nameOf(String argument) {
        if (argument.startsWith("SHA256:") || argument.startsWith("[via-")) {
            return argument;
        }
        DeviceAddress device = DeviceAddress.parse(argument);
        String host = (device.proxy() == null ? "" : ProxiedUri.prefix(device.proxy())) + device.host();
        int port = requireNonNullElse(device.port(), DeviceAddress.PORT);
        return port == 22 ? host : "[" + host + "]:" + port;
    }

    /** The host, or the fingerprint if the line shows no host. */
    String name() {
        return host.equals(CALL_HOME) || host.startsWith("|") ? fingerprint() : host;
    }

    /** Whether it pins a key for this host, or the key with this fingerprint. */
    boolean pins(String name) {
        return marker.isEmpty()
                && (name.startsWith("SHA256:")
                        ? name.equals(fingerprint())
                        : host.equalsIgnoreCase(name) || isHashOf(name));
    }

    boolean replaces(PinnedKey older) {
        return host.equals(CALL_HOME) ? equals(older) : older.pins(host);
    }

    String line() {
        return String.join(" ", marker, host, type, key).strip();
    }

    private String fingerprint() {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256")
                    .digest(Base64.getDecoder().decode(key));
            return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(hash);
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return "an unreadable key";
        }
    }

    /** OpenSSH writes {@code |1|SALT|HASH}. */
    private boolean isHashOf(String name) {
        String[] parts = host.split("\\|", -1);
        if (parts.length != 4) {
            return false;
        }
        try {
            Mac mac = Mac.getInstance("HmacSHA1");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(parts[2]), "HmacSHA1"));
            return parts[3].equals(Base64.getEncoder().encodeToString(mac.doFinal(name.getBytes(UTF_8))));
        } catch (GeneralSecurityException | IllegalArgumentException _) {
            return false;
        }
    }
}
