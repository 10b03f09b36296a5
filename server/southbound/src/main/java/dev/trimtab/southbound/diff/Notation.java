package dev.trimtab.southbound.diff;

import com.google.common.net.InetAddresses;
import java.util.regex.Pattern;

/** Texts that a device writes in another way than it was given them, although they mean the same. */
public final class Notation {
    /** Addresses of hardware, and octets in general: RFC 6991 has them in small letters. */
    private static final Pattern OCTETS = Pattern.compile("[0-9a-fA-F]{2}([:-][0-9a-fA-F]{2})+");

    private Notation() {}

    public static boolean isSame(String one, String other) {
        return one.equals(other) || plain(one).equals(plain(other));
    }

    public static String plain(String text) {
        if (OCTETS.matcher(text).matches()) {
            return text.toLowerCase(java.util.Locale.ROOT).replace('-', ':');
        }
        int slash = text.indexOf('/');
        String address = slash < 0 ? text : text.substring(0, slash);
        return address.indexOf(':') >= 0 && InetAddresses.isInetAddress(address)
                ? InetAddresses.toAddrString(InetAddresses.forString(address)) + text.substring(address.length())
                : text;
    }
}
