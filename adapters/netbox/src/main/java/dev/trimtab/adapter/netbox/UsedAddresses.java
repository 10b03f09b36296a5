package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.model.Path;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Notes as external reservations of one site what NetBox has and the model does not get, so that allocation skips it. Used once. */
final class UsedAddresses {
    private final Entry site;
    private final LeftOut leftOut;
    private final Set<String> names;
    private final Set<List<String>> noted;

    UsedAddresses(Entry site, LeftOut leftOut) {
        this.site = site;
        this.leftOut = leftOut;
        this.names = site.keys("reservation");
        this.noted = site.list("reservation")
                .map(one -> List.of(one.text("prefix"), one.text("ip"), one.text("last")))
                .collect(Collectors.toCollection(HashSet::new));
    }

    static IpPrefix range(String text) {
        return Objects.requireNonNull(IpPrefix.parse(text), text);
    }

    /** A name for a reservation that no other has. */
    String name(String wanted) {
        return Names.HOST.free(wanted, names);
    }

    /** @param entry where the import has put it, which the server may still leave out */
    void prefix(JsonNode prefix, Optional<Path> entry) {
        IpPrefix range = range(prefix.path("prefix").asText());
        add("", range, address(range.last(), range), NetBoxApi.place(Kind.PREFIX.path(), prefix), entry);
    }

    /** @param entry as for {@link #prefix} */
    void address(JsonNode address, Optional<Path> entry) {
        IpPrefix host = range(Kind.ADDRESS.localName(address));
        site.list("prefix")
                .filter(prefix -> range(prefix.text("cidr")).isHost(host))
                .toList()
                .forEach(prefix ->
                        add(prefix.text("name"), host, host, NetBoxApi.place(Kind.ADDRESS.path(), address), entry));
    }

    /** An IP range gives a reservation in each prefix that it touches. */
    void ipRange(JsonNode ipRange, String place) {
        IpPrefix start = range(ipRange.path("start_address").asText().replaceFirst("/.*", ""));
        IpPrefix end = range(ipRange.path("end_address").asText().replaceFirst("/.*", ""));
        boolean isInOne = false;
        for (Entry prefix : site.list("prefix").toList()) {
            IpPrefix cidr = range(prefix.text("cidr"));
            BigInteger lowest = cidr.isHost(address(cidr.first(), cidr))
                    ? cidr.first()
                    : cidr.first().add(BigInteger.ONE);
            BigInteger highest = cidr.isHost(address(cidr.last(), cidr))
                    ? cidr.last()
                    : cidr.last().subtract(BigInteger.ONE);
            BigInteger first = start.first().max(lowest);
            BigInteger last = end.first().min(highest);
            if (cidr.bits() == start.bits() && first.compareTo(last) <= 0) {
                add(prefix.text("name"), address(first, cidr), address(last, cidr), place, Optional.empty());
            }
            isInOne |= cidr.contains(start) && cidr.contains(end);
        }
        if (!isInOne) {
            add("", start, end, place, Optional.empty());
        }
    }

    private static IpPrefix address(BigInteger number, IpPrefix family) {
        return new IpPrefix(number, family.bits(), family.bits());
    }

    private void add(String prefix, IpPrefix first, IpPrefix last, String place, Optional<Path> entry) {
        String end = first.first().equals(last.first()) ? "" : last.address();
        if (noted.add(List.of(prefix, first.address(), end))) {
            Entry reservation = site.add("reservation", name("used-" + first.address()))
                    .set("prefix", TextNode.valueOf(prefix))
                    .set("last", TextNode.valueOf(end));
            reservation
                    .json()
                    .put("ip", first.address())
                    .put("external", true)
                    .put("description", "In NetBox: " + place);
            entry.ifPresent(node -> leftOut.standIn(reservation, node));
        }
    }
}
