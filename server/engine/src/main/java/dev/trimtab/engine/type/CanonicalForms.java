package dev.trimtab.engine.type;

import com.google.common.net.InetAddresses;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;

/**
 * The canonical forms of the string types of RFC 6991, which the RFC gives in prose only.
 *
 * <p>A text that a type's pattern accepts but that has no meaning, such as the 31st of February, stays as it is.
 */
final class CanonicalForms {
    private static final String INET = "urn:ietf:params:xml:ns:yang:ietf-inet-types ";
    private static final String YANG = "urn:ietf:params:xml:ns:yang:ietf-yang-types ";
    private static final Map<String, UnaryOperator<String>> BY_TYPEDEF = Map.of(
            INET + "ipv6-address", CanonicalForms::ipv6Address,
            INET + "ipv4-prefix", CanonicalForms::prefix,
            INET + "ipv6-prefix", CanonicalForms::prefix,
            INET + "domain-name", CanonicalForms::lowercase,
            YANG + "phys-address", CanonicalForms::lowercase,
            YANG + "mac-address", CanonicalForms::lowercase,
            YANG + "hex-string", CanonicalForms::lowercase,
            YANG + "uuid", CanonicalForms::lowercase,
            YANG + "date-and-time", CanonicalForms::dateAndTime);

    /** Up to the minutes; the seconds with their fraction; the offset. */
    private static final Pattern TIME = Pattern.compile("(.{16})(:[0-9.]+)(Z|[+-].{5})");

    private static final String UNKNOWN_OFFSET = "-00:00";
    private static final int IPV6_BYTES = 16;

    private CanonicalForms() {}

    /** The conversion for a type that is, or is derived from, one with a canonical form; null for any other. */
    static @Nullable UnaryOperator<String> of(TypeDefinition<?> type) {
        for (TypeDefinition<?> each = type; each != null; each = each.getBaseType()) {
            QName name = each.getQName();
            UnaryOperator<String> form = BY_TYPEDEF.get(name.getNamespace() + " " + name.getLocalName());
            if (form != null) {
                return form;
            }
        }
        return null;
    }

    private static String lowercase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }

    /** The zone stays as it is: only the device knows the number of an interface. */
    static String ipv6Address(String text) {
        int zone = text.indexOf('%');
        String address = zone < 0 ? text : text.substring(0, zone);
        return InetAddresses.isInetAddress(address) ? format(bytes(address)) + text.substring(address.length()) : text;
    }

    /** Clears the bits that are not part of the prefix. */
    private static String prefix(String text) {
        int slash = text.indexOf('/');
        if (slash < 0 || !InetAddresses.isInetAddress(text.substring(0, slash))) {
            return text;
        }
        byte[] bytes = bytes(text.substring(0, slash));
        int length = Integer.parseInt(text.substring(slash + 1));
        for (int bit = length; bit < bytes.length * Byte.SIZE; bit++) {
            bytes[bit / Byte.SIZE] &= (byte) ~(0x80 >> (bit % Byte.SIZE));
        }
        return format(bytes) + "/" + length;
    }

    /** Java turns an IPv4-mapped IPv6 address into an IPv4 address; here it keeps its 16 bytes. */
    private static byte[] bytes(String address) {
        byte[] bytes = InetAddresses.forString(address).getAddress();
        if (bytes.length == IPV6_BYTES || address.indexOf(':') < 0) {
            return bytes;
        }
        byte[] mapped = new byte[IPV6_BYTES];
        mapped[10] = (byte) 0xFF;
        mapped[11] = (byte) 0xFF;
        System.arraycopy(bytes, 0, mapped, IPV6_BYTES - bytes.length, bytes.length);
        return mapped;
    }

    /** Source: RFC 5952, sections 4 and 5. */
    private static String format(byte[] bytes) {
        try {
            InetAddress address = InetAddress.getByAddress(bytes);
            boolean mapped = bytes.length == IPV6_BYTES && !(address instanceof Inet6Address);
            return (mapped ? "::ffff:" : "") + InetAddresses.toAddrString(address);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has " + bytes.length + " bytes", e);
        }
    }

    /** The RFC asks for the numeric offset of the server, which is UTC. Seconds are copied, so that a leap second stays. */
    private static String dateAndTime(String text) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches() || parts.group(3).equals(UNKNOWN_OFFSET)) {
            return text;
        }
        try {
            OffsetDateTime minute = OffsetDateTime.parse(parts.group(1) + parts.group(3));
            return minute.withOffsetSameInstant(ZoneOffset.UTC).toLocalDateTime() + parts.group(2) + "+00:00";
        } catch (DateTimeException _) {
            return text;
        }
    }
}
