package dev.trimtab.engine.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Judges the XML attributes and the JSON metadata (RFC 7952) of a device's configuration. Source: ADR 138. */
public final class DeviceAttributes {
    /** The rule of the violation for a node that is left out because of an attribute. */
    public static final String RULE = "attribute";

    /** Who changed a node and when, comments, with-defaults (RFC 6243) and origin (RFC 8342). Their prefixes vary. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(commit|changed)-(seconds|localtime|user)|changed|last-modified|etag|creator|comment|default|origin|key|lang|space|xmlns");

    private DeviceAttributes() {}

    /** Whether a node means the same without this attribute. */
    public static boolean isHarmless(String name, String value) {
        return switch (local(name)) {
            case "active" -> value.equals("true") || value.equals("active");
            case "inactive", "protect" -> value.equals("false");
            default ->
                name.startsWith("xmlns:") || HARMLESS.matcher(local(name)).matches();
        };
    }

    private static String local(String name) {
        return name.substring(name.lastIndexOf(':') + 1);
    }

    /** Reads the value of a metadata member. Returns why its node is left out, or null if it is not. */
    static @Nullable String read(JsonParser parser) throws IOException {
        String reason = null;
        if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                String ofValue = read(parser);
                reason = reason == null ? ofValue : reason;
            }
        } else if (parser.currentToken() == JsonToken.START_OBJECT) {
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String name = parser.currentName();
                parser.nextToken();
                reason = isHarmless(name, parser.getText()) ? reason : reason(name);
                parser.skipChildren();
            }
        }
        return reason;
    }

    private static String reason(String name) {
        return local(name).matches("(in)?active")
                ? "it is deactivated on the device (attribute '" + name + "')"
                : "it has the attribute '" + name + "', which would be lost";
    }
}
