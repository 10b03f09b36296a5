package dev.trimtab.connections.proxy;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The hosts that are reached without a proxy, as Go and so Helm read {@code NO_PROXY}. Loopback is always among them. Names are not resolved. */
public final class NoProxy {
    private static final int LENGTH_MAX = 4096;
    private static final Pattern NETWORK = Pattern.compile("(?<address>[\\da-f:.]+)/(?<bits>\\d{1,3})");
    private static final Pattern HOST =
            Pattern.compile("(?<host>(\\*?\\.)?\\w[\\w.-]*|\\[[\\da-f:.]+])(:(?<port>\\d{1,5}))?");

    private final List<String> entries;
    private final List<Predicate<HostPort>> rules;

    /** @throws IllegalArgumentException naming the entry that is wrong */
    public NoProxy(String list) {
        if (list.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("it has more than " + LENGTH_MAX + " characters");
        }
        entries = Stream.of(list.toLowerCase(Locale.ROOT).split("[\\s,]+"))
                .filter(entry -> !entry.isEmpty())
                .toList();
        rules = entries.stream().map(NoProxy::rule).toList();
    }

    private static Predicate<HostPort> rule(String entry) {
        Matcher network = NETWORK.matcher(entry);
        Matcher host = HOST.matcher(entry);
        if (network.matches()) {
            byte[] base = literal(network.group("address"))
                    .orElseThrow(() -> wrong(entry))
                    .getAddress();
            int freeBits = base.length * Byte.SIZE - Integer.parseInt(network.group("bits"));
            if (freeBits < 0) {
                throw wrong(entry);
            }
            return to -> literal(to.host())
                    .filter(address -> isIn(address.getAddress(), base, freeBits))
                    .isPresent();
        }
        if (host.matches()) {
            String name = host.group("host").replace("*", "");
            String port = host.group("port");
            return to -> (port == null || Integer.parseInt(port) == to.port()) && matches(name, to.host());
        }
        if (entry.equals("*") || literal(entry).isPresent()) {
            return to -> entry.equals("*") || matches(entry, to.host());
        }
        throw wrong(entry);
    }

    private static boolean isIn(byte[] address, byte[] network, int freeBits) {
        return address.length == network.length
                && new BigInteger(1, address).xor(new BigInteger(1, network)).bitLength() <= freeBits;
    }

    private static boolean matches(String entry, String host) {
        return literal(host).isPresent()
                ? literal(host).equals(literal(entry))
                : host.equals(entry) || host.endsWith(entry.startsWith(".") ? entry : "." + entry);
    }

    private static Optional<InetAddress> literal(String text) {
        try {
            return Optional.of(InetAddress.ofLiteral(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    private static IllegalArgumentException wrong(String entry) {
        return new IllegalArgumentException(
                "'" + entry + "' is no host, domain or network, such as example.org or 10.0.0.0/8");
    }

    boolean covers(URI address) {
        HostPort to = HostPort.of(address);
        return to.host().equals("localhost")
                || literal(to.host()).filter(InetAddress::isLoopbackAddress).isPresent()
                || rules.stream().anyMatch(rule -> rule.test(to));
    }

    @Override
    public String toString() {
        return String.join(",", entries);
    }
}
