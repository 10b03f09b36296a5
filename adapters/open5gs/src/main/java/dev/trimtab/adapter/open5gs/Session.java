package dev.trimtab.adapter.open5gs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One data network of a subscriber in one slice.
 *
 * @param sd {@link #NO_SD} for a slice without one
 * @param address its fixed IPv4 address; empty for none
 * @param networks behind the device, sorted
 */
record Session(
        int sst,
        int sd,
        String dnn,
        int qci,
        int arp,
        Limit rate,
        SessionOptions options,
        String address,
        List<String> networks) {
    /** Source: 3GPP TS 23.003, 28.4.2. */
    static final int NO_SD = 0xffffff;

    static final int QCI_MAX = 255;
    static final int ARP_MAX = 15;

    static final Comparator<Session> ORDER =
            Comparator.comparingInt(Session::slice).thenComparing(Session::dnn);

    Session {
        networks = networks.stream().sorted().toList();
    }

    /** Reads {@link #json}. */
    static Session of(JsonNode json) {
        return new Session(
                json.path("sst").asInt(),
                json.path("sd").asInt(),
                json.path("dnn").asText(),
                json.path("qci").asInt(),
                json.path("arp").asInt(),
                new Limit(json.path("up").asLong(), json.path("down").asLong()),
                json.path("options") instanceof ObjectNode set ? new SessionOptions(set) : SessionOptions.NONE,
                json.path("address").asText(),
                json.path("networks").valueStream().map(JsonNode::asText).toList());
    }

    ObjectNode json() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("sst", sst)
                .put("sd", sd)
                .put("dnn", dnn)
                .put("qci", qci)
                .put("arp", arp)
                .put("up", rate.uplink())
                .put("down", rate.downlink());
        if (!options.equals(SessionOptions.NONE)) {
            json.set("options", options.json());
        }
        if (!address.isEmpty()) {
            json.put("address", address);
        }
        networks.forEach(network -> json.withArrayProperty("networks").add(network));
        return json;
    }

    /** The slice's SST and SD in one number. */
    int slice() {
        return sst << 24 | sd;
    }

    Session at(String fixedAddress, List<String> behind) {
        return new Session(sst, sd, dnn, qci, arp, rate, options, fixedAddress, behind);
    }

    Session with(Limit other) {
        return new Session(sst, sd, dnn, qci, arp, other, options, address, networks);
    }

    Session with(SessionOptions other) {
        return new Session(sst, sd, dnn, qci, arp, rate, other, address, networks);
    }

    /** The slices of a document with these sessions. Sessions of equal {@code dnn-order} keep their order. */
    static Collection<List<Session>> arranged(List<Session> sessions) {
        return sessions.stream()
                .sorted(Comparator.comparingInt(session -> session.options.order()))
                .collect(Collectors.groupingBy(Session::slice, LinkedHashMap::new, Collectors.toList()))
                .values();
    }

    /**
     * The sessions of a document after a change. What others have edited or added stays. An edited session moves to another slice with its
     * edits, but no other DNN replaces it.
     */
    static List<Session> merged(List<Session> before, List<Session> after, List<Session> held) {
        List<Session> added = new ArrayList<>(after);
        added.removeIf(one -> one.in(before).isPresent() || one.in(held).isPresent());
        List<Session> kept = new ArrayList<>(held);
        boolean removesEdits = false;
        for (Session was : before) {
            Optional<Session> now = was.in(after)
                    .or(() -> added.stream()
                            .filter(one -> one.dnn.equals(was.dnn))
                            .findFirst());
            now.ifPresent(added::remove);
            Session found = was.in(held).orElse(null);
            if (found != null) {
                kept.remove(found);
                now.ifPresent(one -> kept.add(found.changed(was, one)));
                removesEdits |= now.isEmpty() && !found.equals(was);
            }
        }
        if (removesEdits && !added.isEmpty()) {
            return held;
        }
        List<Session> all =
                Stream.concat(kept.stream(), added.stream()).sorted(ORDER).toList();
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
                now.sst,
                now.sd,
                dnn,
                qci == was.qci ? now.qci : qci,
                arp == was.arp ? now.arp : arp,
                rate.changed(was.rate, now.rate),
                options.changed(was.options, now.options),
                address.equals(was.address) ? now.address : address,
                networks.equals(was.networks) ? now.networks : networks);
    }

    /** What all devices of a group have in common. */
    Session withoutAddresses() {
        return at("", List.of());
    }

    @Override
    public String toString() {
        return "%s in slice %x/%06x: 5QI %d, ARP %d, %s%s%s%s"
                .formatted(
                        dnn,
                        sst,
                        sd,
                        qci,
                        arp,
                        rate,
                        options,
                        address.isEmpty() ? "" : ", at " + address,
                        networks.isEmpty() ? "" : ", with " + networks);
    }
}
