package dev.trimtab.cli.common;

import dev.trimtab.client.WrongInputException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where a device is.
 *
 * @param host for a device that calls home, the fingerprint of its host key
 * @param port null for the usual one
 */
public record DeviceAddress(
        String host, @Nullable Integer port, @Nullable String proxy) {
    public static final int PORT = 830;
    public static final int GNMI_PORT = 9339;

    private static final Pattern FORM =
            Pattern.compile("(?:via-([^@]+)@)?([^@:\\[\\]]+|\\[[^\\[\\]]+])(?::(\\d{1,5}))?");

    /** Reads {@code [via-PROXY@]HOST[:PORT]}, or a fingerprint. */
    public static DeviceAddress parse(String text) {
        if (text.startsWith("SHA256:")) {
            return new DeviceAddress(text, null, null);
        }
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new WrongInputException(
                    "'" + text
                            + "' is not HOST or HOST:PORT; an IPv6 address needs brackets, and a proxy is written via-PROXY@HOST");
        }
        return new DeviceAddress(
                parts.group(2).replaceAll("[\\[\\]]", ""),
                parts.group(3) == null ? null : Integer.valueOf(parts.group(3)),
                parts.group(1));
    }
}
