package dev.trimtab.cli.common;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.client.WrongInputException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Where a NETCONF device is. */
public final class DeviceAddress {
    public static final int PORT = 830;
    private static final Pattern FORM = Pattern.compile("([^:\\[\\]]+|\\[[^\\[\\]]+])(?::(\\d{1,5}))?");

    private DeviceAddress() {}

    /** {@code HOST} or {@code HOST:PORT} as the members {@code address} and {@code port}. */
    public static ObjectNode parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new WrongInputException("'" + text + "' is not HOST or HOST:PORT; an IPv6 address needs brackets");
        }
        return JsonNodeFactory.instance
                .objectNode()
                .put("address", parts.group(1).replaceAll("[\\[\\]]", ""))
                .put("port", parts.group(2) == null ? PORT : Integer.parseInt(parts.group(2)));
    }
}
