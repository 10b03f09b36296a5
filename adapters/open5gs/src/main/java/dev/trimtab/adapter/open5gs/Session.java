package dev.trimtab.adapter.open5gs;

import java.util.Comparator;
import java.util.List;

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
