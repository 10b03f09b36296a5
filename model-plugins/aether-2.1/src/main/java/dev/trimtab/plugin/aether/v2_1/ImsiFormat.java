package dev.trimtab.plugin.aether.v2_1;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What the IMSIs of a site look like.
 *
 * @param pattern one character for each digit: {@code S} for any, the digit itself otherwise
 */
public record ImsiFormat(String pattern) {
    private static final char ANY = 'S';

    /**
     * The format of a site's {@code imsi-definition}; empty if it has none.
     *
     * @param definition gives the value of each of its leaves
     */
    public static Optional<ImsiFormat> of(Function<String, Optional<String>> definition) {
        return definition.apply("format").map(format -> {
            Map<Character, String> digits = new HashMap<>();
            digits.put('C', definition.apply("mcc").orElse(""));
            digits.put('N', definition.apply("mnc").orElse(""));
            digits.put('E', definition.apply("enterprise").orElse(""));
            return new ImsiFormat(filled(format, digits));
        });
    }

    /** The last digits of each number stand in its places, with zeros before them. */
    private static String filled(String format, Map<Character, String> digits) {
        var filled = new StringBuilder(format);
        digits.forEach((place, number) -> {
            int left = number.length();
            for (int i = format.length() - 1; i >= 0; i--) {
                if (format.charAt(i) == place) {
                    left--;
                    filled.setCharAt(i, left >= 0 ? number.charAt(left) : '0');
                }
            }
        });
        return filled.toString();
    }

    public boolean fits(String imsi) {
        if (imsi.length() != pattern.length()) {
            return false;
        }
        for (int i = 0; i < imsi.length(); i++) {
            if (pattern.charAt(i) != ANY && pattern.charAt(i) != imsi.charAt(i)) {
                return false;
            }
        }
        return true;
    }
}
