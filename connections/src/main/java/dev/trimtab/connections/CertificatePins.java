package dev.trimtab.connections;

import dev.trimtab.connections.proxy.ProxiedUri;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The file of credentials that pins the certificates of gNMI devices. A line is {@code [HOST]:PORT FINGERPRINT}. Source: ADR 161. */
public record CertificatePins(String text) {
    public static final String FILE = "known_certificates";
    public static final String BAD_LINE = FILE + " has a line that is not [HOST]:PORT with a SHA-256 fingerprint";

    private static final Pattern PLACE = Pattern.compile("\\[[!-Z^-~]++]:\\d{1,5}");
    private static final HexFormat PAIRS = HexFormat.ofDelimiter(":").withUpperCase();

    /** The certificate that is trusted at one {@link #place}. */
    public record Pin(String place, String fingerprint) {
        public String line() {
            return place + " " + fingerprint;
        }
    }

    /** Names an address as {@code known_hosts} does. The same address behind another proxy is another device. */
    public static String place(String address, int port, @Nullable String proxy) {
        return ("[" + (proxy == null ? "" : ProxiedUri.prefix(proxy)) + address + "]:" + port).toLowerCase(Locale.ROOT);
    }

    /** Returns the command that pins a device's certificate, in quotes. It names each file, since a write replaces all. */
    public static String command(Credentials credentials, String hostAndPort, @Nullable String proxy) {
        String files = Stream.of("username", "password", "token", "ca.crt", "tls.crt", "tls.key")
                .filter(credentials::has)
                .map(file -> file.contains(".") ? " " + file + "=FILE" : " --ask " + file)
                .collect(Collectors.joining());
        return "'trimtab credentials set " + credentials.name() + files + " --tls-host "
                + (proxy == null ? "" : ProxiedUri.prefix(proxy)) + hostAndPort + "'";
    }

    /** Returns the digits that {@code openssl x509 -fingerprint -sha256} prints, after {@code SHA256:}. */
    public static String fingerprint(X509Certificate certificate) {
        try {
            return "SHA256:"
                    + PAIRS.formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate cannot be hashed", e);
        }
    }

    /** Reads a fingerprint in either case, with or without its prefix and its colons. Returns empty for any other text. */
    public static Optional<String> fingerprint(String typed) {
        String digits =
                typed.strip().replaceFirst("(?i)^sha256(:| fingerprint=)", "").replace(":", "");
        return digits.matches("\\p{XDigit}{64}")
                ? Optional.of("SHA256:" + PAIRS.formatHex(HexFormat.of().parseHex(digits)))
                : Optional.empty();
    }

    /** Whether each line is a pin, a comment or empty. */
    public boolean isValid() {
        return lines().allMatch(line -> pin(line).isPresent());
    }

    /** Leaves out all other text, which may be a misplaced secret. */
    public List<Pin> all() {
        return lines().flatMap(line -> pin(line).stream()).toList();
    }

    /** The fingerprints of one place. Each call to a device asks for them, so other lines are not parsed. */
    public Set<String> at(String place) {
        return lines().filter(line -> line.regionMatches(true, 0, place, 0, place.length()))
                .flatMap(line -> pin(line).stream())
                .filter(pin -> pin.place().equals(place))
                .map(Pin::fingerprint)
                .collect(Collectors.toUnmodifiableSet());
    }

    private Stream<String> lines() {
        return text.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#"));
    }

    private static Optional<Pin> pin(String line) {
        String[] words = line.split("\\h+", 2);
        return words.length == 2 && PLACE.matcher(words[0]).matches()
                ? fingerprint(words[1]).map(found -> new Pin(words[0].toLowerCase(Locale.ROOT), found))
                : Optional.empty();
    }
}
