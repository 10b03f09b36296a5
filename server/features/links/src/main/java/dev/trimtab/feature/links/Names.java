package dev.trimtab.feature.links;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Decides when two spellings name one device or one port. */
final class Names {
    private static final Pattern PORT = Pattern.compile("([a-z-]+) ?(\\d.*)");
    private static final Pattern ADDRESS = Pattern.compile("[\\d.]+");
    private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}([:.-]?\\p{XDigit}{2}){5}");

    private Names() {}

    /** Returns a host's name in lower case, without its domain. */
    static String host(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        int dot = lower.indexOf('.');
        return dot <= 0 || ADDRESS.matcher(lower).matches() ? lower : lower.substring(0, dot);
    }

    /** Whether two names are equal, but for a domain that one of them lacks. */
    static boolean isSameHost(String one, String other) {
        return !one.isEmpty()
                && (one.equalsIgnoreCase(other)
                        || host(one).equalsIgnoreCase(other)
                        || one.equalsIgnoreCase(host(other)));
    }

    static boolean isMac(String id) {
        return MAC.matcher(id).matches();
    }

    /** Returns one spelling for all spellings of a chassis ID. */
    static String chassis(String id) {
        return (isMac(id) ? id.replaceAll("[:.-]", "") : id).toLowerCase(Locale.ROOT);
    }

    /** Whether two names of ports are equal, or one is short for the other, as {@code Gi0/1} is for {@code GigabitEthernet0/1}. */
    static boolean isSamePort(String one, String other) {
        if (one.equalsIgnoreCase(other)) {
            return true;
        }
        Matcher first = PORT.matcher(one.toLowerCase(Locale.ROOT));
        Matcher second = PORT.matcher(other.toLowerCase(Locale.ROOT));
        return first.matches()
                && second.matches()
                && first.group(2).equals(second.group(2))
                && (first.group(1).startsWith(second.group(1))
                        || second.group(1).startsWith(first.group(1)));
    }

    /** Finds the only one of a device's ports that a text names. */
    static Optional<String> port(String text, Set<String> ports) {
        return ports.contains(text) ? Optional.of(text) : only(ports.stream().filter(port -> isSamePort(port, text)));
    }

    /** Returns empty if there are none or several, since a guess would draw a cable that is not there. */
    static <T> Optional<T> only(Stream<T> candidates) {
        List<T> some = candidates.distinct().limit(2).toList();
        return some.size() == 1 ? Optional.of(some.getFirst()) : Optional.empty();
    }
}
