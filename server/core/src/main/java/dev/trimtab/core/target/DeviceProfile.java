package dev.trimtab.core.target;

import dev.trimtab.model.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A device's deviations from the gNMI specification.
 *
 * @param origin of every path; empty for none
 * @param targetName in the prefix of every request; empty for none, and null for the name that the target has here
 * @param wrapsValues whether a value is an object with the name of its node, as in RESTCONF
 * @param messageBytesMax the largest Set that such devices take
 */
public record DeviceProfile(
        String origin,
        ModuleNames moduleNames,
        Encoding encoding,
        @Nullable String targetName,
        GetType getType,
        boolean wrapsValues,
        long messageBytesMax) {

    private static final long ANY_SIZE = Long.MAX_VALUE;

    public static final DeviceProfile STANDARD =
            new DeviceProfile("", ModuleNames.NONE, Encoding.JSON_IETF, null, GetType.CONFIG, false, ANY_SIZE);

    /** The elements of a path that are qualified with their module. */
    public enum ModuleNames {
        /** Only those that would be ambiguous. */
        NONE,
        FIRST,
        /** The first, and each one whose module is not that of its parent. */
        RFC7951
    }

    /** The requested encoding. Sets have JSON_IETF unless it is {@code JSON}. */
    public enum Encoding {
        JSON_IETF,
        JSON,
        PROTO
    }

    /** The data type of the Get that reads the configuration. */
    public enum GetType {
        CONFIG,
        ALL,
        /** With a subscription in the mode ONCE, not with Get. */
        SUBSCRIBE
    }

    /** The profile with a name of the system model's leaf {@code profile}. */
    public static DeviceProfile named(String name) {
        return switch (name) {
            case "ios-xe" ->
                new DeviceProfile(
                        "rfc7951", ModuleNames.RFC7951, Encoding.JSON_IETF, "", GetType.CONFIG, false, ANY_SIZE);
            case "ios-xr" ->
                new DeviceProfile("", ModuleNames.FIRST, Encoding.JSON_IETF, "", GetType.CONFIG, false, ANY_SIZE);
            case "sr-linux" ->
                new DeviceProfile(
                        "openconfig", ModuleNames.NONE, Encoding.JSON_IETF, "", GetType.CONFIG, false, ANY_SIZE);
            case "sonic" ->
                new DeviceProfile("", ModuleNames.RFC7951, Encoding.JSON_IETF, "OC-YANG", GetType.ALL, true, 4 << 20);
            default -> STANDARD; // the others are for NETCONF
        };
    }

    /** Whether the device has no path for the root: it finds a node by the module of the first element, or by its value's name. */
    public boolean lacksRoot() {
        return moduleNames != ModuleNames.NONE || wrapsValues;
    }

    /** Whether the path is a root that the device lacks. */
    public boolean lacks(Path path) {
        return path.isRoot() && lacksRoot();
    }

    /** The same with the single settings that are given, by the names of their leaves. */
    public DeviceProfile with(Function<String, Optional<String>> setting) {
        return new DeviceProfile(
                setting.apply("origin").orElse(origin),
                setting.apply("module-names")
                        .map(text -> ModuleNames.valueOf(constant(text)))
                        .orElse(moduleNames),
                setting.apply("encoding")
                        .map(text -> Encoding.valueOf(constant(text)))
                        .orElse(encoding),
                setting.apply("target-name").orElse(targetName),
                setting.apply("get-type")
                        .map(text -> GetType.valueOf(constant(text)))
                        .orElse(getType),
                setting.apply("wrap-values").map(Boolean::parseBoolean).orElse(wrapsValues),
                setting.apply("message-bytes-max").map(Long::parseLong).orElse(messageBytesMax));
    }

    private static String constant(String text) {
        return text.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
