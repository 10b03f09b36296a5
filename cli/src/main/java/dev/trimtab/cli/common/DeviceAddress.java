package dev.trimtab.cli.common;

import dev.trimtab.client.WrongInputException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where a NETCONF device is. */
public record DeviceAddress(String host, int port) {
    public static final int PORT = 830;

    private static final Pattern FORM = Pattern.compile("([^:\\[\\]]+|\\[[^\\[\\]]+])(?::(\\d{1,5}))?");

    /** Reads {@code HOST} or {@code HOST:PORT}. */
    public static DeviceAddress parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new WrongInputException("'" + text + "' is not HOST or HOST:PORT; an IPv6 address needs brackets");
        }
        return new DeviceAddress(
                parts.group(1).replaceAll("[\\[\\]]", ""),
                parts.group(2) == null ? PORT : Integer.parseInt(parts.group(2)));
    }
}
