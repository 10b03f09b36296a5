package dev.trimtab.adapter.provisioning.configrepo;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Ansible's ranges of hosts, such as {@code node[01:12]}, {@code rack-[a:f]} or {@code n[1:9:2]}. */
final class HostRange {
    private static final Pattern RANGE =
            Pattern.compile("([^\\[]*)\\[(\\d{0,9}|[A-Za-z]):(\\d{1,9}|[A-Za-z])(?::([1-9]\\d{0,8}))?](.*)");

    private HostRange() {}

    /** Whether an entry of an inventory names a host, by itself or in a range. The entry may end with a port. */
    static boolean includes(String entry, String host) {
        Matcher range = RANGE.matcher(entry);
        if (!range.matches()) {
            return entry.replaceFirst(":\\d+$", "").equals(host);
        }
        if (!host.startsWith(range.group(1))) {
            return false;
        }
        String rest = host.substring(range.group(1).length());
        for (int end = 1; end <= Math.min(rest.length(), 9); end++) {
            if (isIn(rest.substring(0, end), range) && includes(range.group(5), rest.substring(end))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isIn(String part, Matcher range) {
        String first = range.group(2).isEmpty() ? "0" : range.group(2);
        String last = range.group(3);
        int step = range.group(4) == null ? 1 : Integer.parseInt(range.group(4));
        if (!first.matches("\\d+") || !last.matches("\\d+")) {
            return part.length() == 1 && isStep(part.charAt(0), first.charAt(0), last.charAt(0), step);
        }
        String form = first.length() > 1 && first.startsWith("0") ? "\\d{" + first.length() + "}" : "0|[1-9]\\d*";
        return part.matches(form)
                && isStep(Integer.parseInt(part), Integer.parseInt(first), Integer.parseInt(last), step);
    }

    private static boolean isStep(int value, int first, int last, int step) {
        return value >= first && value <= last && (value - first) % step == 0;
    }
}
