package dev.trimtab.engine.type;

import com.google.common.collect.ImmutableMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;

/**
 * The spellings that mean the same in the types of OpenConfig, of vendors and of the IETF's other modules. Unlike {@link CanonicalForms},
 * they are only compared, and never converted.
 *
 * <p>Vendors define such types again under similar names. So a rule goes by the name of a type, and applies only to a value of the expected
 * form. Source: ADR 159.
 */
public final class Spellings {
    /** Gives the text that stands for all spellings of a value. */
    @FunctionalInterface
    interface Rule {
        String plain(Object value, String text);
    }

    private static final String VLAN_RANGE = "vlan-range";
    private static final Map<Pattern, Rule> BY_NAME = ImmutableMap.of(
            name(".*ip(v?6)?-?(addr|prefix|(uni|multi)cast-(addr|prefix)).*"), (_, text) -> address(text),
            name("(.*-)?(mac|phys)-?(addr.*|unicast)"), (_, text) -> macAddress(text),
            name("hex-string.*|datapath-id|net|area-address|(extended-)?system-id|lsp-id|duid-base"),
                    (_, text) -> hexadecimal(text),
            name("domain-name"), (_, text) -> text.toLowerCase(Locale.ROOT),
            name("bgp-(std|well-known)-community-type"), Spellings::community,
            name(VLAN_RANGE), (_, text) -> single(text));

    private static final Pattern OCTETS = Pattern.compile("\\p{XDigit}{2}([:-]\\p{XDigit}{2})++");
    private static final Pattern DOTTED_MAC = Pattern.compile("\\p{XDigit}{4}(\\.\\p{XDigit}{4}){2}");
    private static final Pattern HEXADECIMAL = Pattern.compile("(0x)?[\\p{XDigit}:.-]+");
    private static final Pattern ZONE_OR_LENGTH = Pattern.compile("[%/]");

    /** Source: RFC 1997 and RFC 3765. */
    private static final Map<String, String> WELL_KNOWN = Map.of(
            "NO_EXPORT", "65535:65281",
            "NO_ADVERTISE", "65535:65282",
            "NO_EXPORT_SUBCONFED", "65535:65283",
            "NOPEER", "65535:65284");

    private Spellings() {}

    private static Pattern name(String expression) {
        return Pattern.compile(expression, Pattern.CASE_INSENSITIVE);
    }

    /** The rules of a type and of those that it is derived from. */
    static Stream<Rule> of(TypeDefinition<?> type) {
        return names(type)
                .flatMap(name -> BY_NAME.entrySet().stream()
                        .filter(rule -> rule.getKey().matcher(name).matches())
                        .map(Map.Entry::getValue));
    }

    static boolean isRange(TypeDefinition<?> type) {
        return names(type).anyMatch(VLAN_RANGE::equalsIgnoreCase);
    }

    private static Stream<String> names(TypeDefinition<?> type) {
        return Stream.<TypeDefinition<?>>iterate(type, Objects::nonNull, TypeDefinition::getBaseType)
                .map(each -> each.getQName().getLocalName());
    }

    /** The plain form of a text of unknown type, if it looks like an IPv6 address or like octets. */
    public static String guessed(String text) {
        return OCTETS.matcher(text).matches() ? macAddress(text) : address(text);
    }

    /** A zone stays as it is, and so do the host bits of a prefix. */
    private static String address(String text) {
        if (text.indexOf(':') < 0) {
            return text;
        }
        Matcher end = ZONE_OR_LENGTH.matcher(text);
        String address = end.find() ? text.substring(0, end.start()) : text;
        return CanonicalForms.ipv6Address(address) + text.substring(address.length());
    }

    private static String macAddress(String text) {
        return OCTETS.matcher(text).matches() || DOTTED_MAC.matcher(text).matches()
                ? HexFormat.ofDelimiter(":").formatHex(HexFormat.of().parseHex(text.replaceAll("[:.-]", "")))
                : text;
    }

    private static String hexadecimal(String text) {
        return HEXADECIMAL.matcher(text).matches() ? text.toLowerCase(Locale.ROOT) : text;
    }

    /** Digits in a string may be a regular expression, so only a number is a community. */
    private static String community(Object value, String text) {
        return value instanceof Number number
                ? (number.longValue() >> Short.SIZE) + ":" + (number.longValue() & 0xFFFF)
                : WELL_KNOWN.getOrDefault(text.substring(text.indexOf(':') + 1), text);
    }

    private static String single(String text) {
        IdRange range = IdRange.parse(text);
        return range == null ? text : range.text("..");
    }
}
