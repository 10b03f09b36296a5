package dev.trimtab.adapter.open5gs;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One data network of a subscriber in one slice.
 *
 * @param sd {@link #NO_SD} for a slice without one
 * @param uplink in bit/s, as is {@code downlink}
 * @param address its fixed IPv4 address; empty for none
 * @param networks behind the device, sorted
 */
record Session(
        int sst,
        int sd,
        String dnn,
        int qci,
        int arp,
        long uplink,
        long downlink,
        String address,
        List<String> networks) {
    /** Source: 3GPP TS 23.003, 28.4.2. */
    static final int NO_SD = 0xffffff;

    static final Comparator<Session> ORDER =
            Comparator.comparingInt(Session::slice).thenComparing(Session::dnn);

    Session {
        networks = networks.stream().sorted().toList();
    }

    /** The slice's SST and SD in one number. */
    int slice() {
        return sst << 24 | sd;
    }

    Session at(String fixedAddress, List<String> behind) {
        return new Session(sst, sd, dnn, qci, arp, uplink, downlink, fixedAddress, behind);
    }

    /** The sessions of a document after a change. What others have edited or added stays, so they keep a session from being replaced. */
    static List<Session> merged(List<Session> before, List<Session> after, List<Session> held) {
        List<Session> added = after.stream()
                .filter(one -> one.in(before).isEmpty() && one.in(held).isEmpty())
                .toList();
        List<Session> removed = held.stream()
                .filter(one -> one.in(before).isPresent() && one.in(after).isEmpty())
                .toList();
        if (!added.isEmpty() && !before.containsAll(removed)) {
            return held;
        }
        Stream<Session> kept = held.stream()
                .filter(one -> !removed.contains(one))
                .map(one -> one.in(before)
                        .flatMap(was -> one.in(after).map(now -> one.changed(was, now)))
                        .orElse(one));
        List<Session> all = Stream.concat(kept, added.stream()).sorted(ORDER).toList();
        return all.isEmpty() || CardTranslation.problem(all).isPresent() ? held : all;
    }

    /** The one with the same slice and DNN. */
    Optional<Session> in(List<Session> sessions) {
        return sessions.stream()
                .filter(other -> ORDER.compare(this, other) == 0)
                .findFirst();
    }

    private Session changed(Session was, Session now) {
        return new Session(
                sst,
                sd,
                dnn,
                qci == was.qci ? now.qci : qci,
                arp == was.arp ? now.arp : arp,
                uplink == was.uplink ? now.uplink : uplink,
                downlink == was.downlink ? now.downlink : downlink,
                address.equals(was.address) ? now.address : address,
                networks.equals(was.networks) ? now.networks : networks);
    }

    /** What all devices of a group have in common. */
    Session withoutAddresses() {
        return at("", List.of());
    }

    @Override
    public String toString() {
        return "%s in slice %x/%06x: 5QI %d, ARP %d, %d bit/s up, %d bit/s down%s%s"
                .formatted(
                        dnn,
                        sst,
                        sd,
                        qci,
                        arp,
                        uplink,
                        downlink,
                        address.isEmpty() ? "" : ", at " + address,
                        networks.isEmpty() ? "" : ", with " + networks);
    }
}
