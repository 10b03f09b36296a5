package dev.trimtab.api.rest.http;

import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.jetty.util.InetAddressSet;

/** The proxies in front of the server that are believed when they say for whom they send a request. */
public final class Proxies {
    private final InetAddressSet trusted = new InetAddressSet();

    /**
     * @param networks addresses, such as {@code 10.0.0.5}, and networks, such as {@code 10.0.0.0/8}
     * @throws IllegalArgumentException naming the one that is neither
     */
    public Proxies(List<String> networks) {
        for (String network : networks) {
            try {
                InetAddress.ofLiteral(network.split("/", 2)[0]); // names are not looked up
                trusted.add(network);
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(
                        "'" + network + "', which is no address or network such as 10.0.0.0/8", e);
            }
        }
    }

    /**
     * The address that a request comes from.
     *
     * @param peer the other end of the connection
     * @param forwarded the headers {@code X-Forwarded-For}: each proxy adds the address that it was asked from, and before these may be
     *     anything
     */
    public String sender(String peer, List<String> forwarded) {
        InetAddress sender =
                InetAddress.ofLiteral(peer.replaceFirst("%[^]]*", "")); // without the network card of a local address
        List<String> addresses = forwarded.stream()
                .flatMap(header -> Stream.of(header.split(",", -1)))
                .map(String::strip)
                .toList();
        for (String address : addresses.reversed()) {
            if (!trusted.test(sender)) {
                break;
            }
            try {
                sender = InetAddress.ofLiteral(address);
            } catch (IllegalArgumentException _) {
                break;
            }
        }
        return sender.getHostAddress();
    }
}
