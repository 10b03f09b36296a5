package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.Packet;
import dev.trimtab.model.TargetId;
import dev.trimtab.testing.Scale;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two enterprises with two sites each change one core at random. After each change, every device gets what the model means, or the change
 * was refused, or the accounting names that very difference.
 */
@Tag("rare")
class AppliedIsTrueTest extends PhoneFixture {
    private static final int STEPS = 30;
    private static final List<Packet> PROBES = Stream.of(
                    "203.0.113.5", "203.0.113.9", "198.51.100.7", "10.9.9.9", "172.16.0.1", "0.1.2.3")
            .flatMap(address -> IntStream.of(53, 443, 7999, 8000, 8099, 8100, 8101, 8400, 9500, 9501)
                    .boxed()
                    .flatMap(port -> Stream.of(Packet.tcp(address, port), Packet.udp(address, port))))
            .toList();

    private final List<Works> enterprises = new ArrayList<>();
    private int sessions;

    static IntStream seeds() {
        return IntStream.range(0, Scale.of(6, 100));
    }

    /** With an odd seed it begins with what a release without checks has stored. */
    @ParameterizedTest
    @MethodSource("seeds")
    void devicesGetWhatTheModelMeans(int seed) throws Exception {
        var random = new Random(seed);
        var changes = new RandomChanges(random);
        enterprises.addAll(List.of(acme.addSite("dock", 3, core), other.addSite("mine", 4, core)));
        if (seed % 2 == 1) {
            enterprises.forEach(works -> IntStream.range(0, 15).forEach(_ -> changes.change(works)));
        }
        storeUnchecked(acme, other);
        int applied = 0;
        for (int step = 0; step < STEPS; step++) {
            int which = random.nextInt(2);
            Works changed = enterprises.get(which).copy();
            IntStream.rangeClosed(0, random.nextInt(4)).forEach(_ -> changes.change(changed));
            try {
                apply(changed);
                enterprises.set(which, changed);
                applied++;
            } catch (BackendRefusedException e) {
                assertThat(e.reason()).containsAnyOf("Write ", "Take the device out");
                apply(enterprises.get(which));
            }
            checkAll("seed " + seed + ", step " + step);
        }
        assertThat(applied).as("changes that were not refused").isGreaterThan(STEPS / 4);
        assertThat(sessions).as("sessions that were compared").isGreaterThan(STEPS);
    }

    private void checkAll(String when) {
        Map<TargetId, Map<String, String>> listed = new HashMap<>();
        for (Works works : enterprises) {
            listed.put(
                    works.id,
                    listed(works).stream()
                            .filter(remark -> remark.status() == Remark.Status.DIFFERS)
                            .collect(Collectors.toMap(
                                    remark -> remark.path().toString(), Remark::enforced, (one, _) -> one)));
        }
        for (int site = 1; site <= 4; site++) {
            for (int card = 1; card <= 4; card++) {
                String imsi = "2089301000000" + site + card;
                List<Meaning> meanings = enterprises.stream()
                        .flatMap(works -> Meaning.of(works, imsi).stream())
                        .toList();
                if (meanings.isEmpty()) {
                    assertThat(core.phones().attach(imsi))
                            .as("%s: %s", when, imsi)
                            .isInstanceOf(Attachment.Rejected.class);
                }
                for (Meaning meaning : meanings) {
                    check(
                            when + ": " + imsi + " in " + meaning.slicePath(),
                            imsi,
                            meaning,
                            listed.getOrDefault(meaning.works().id, Map.of()));
                }
            }
        }
    }

    private void check(String what, String imsi, Meaning meaning, Map<String, String> listed) {
        if (listed.containsKey(meaning.slicePath())
                || listed.containsKey(meaning.groupPath() + "/device[device-id=" + meaning.device() + "]")) {
            return;
        }
        Attachment attachment = core.phones().attach(imsi);
        if (listed.containsKey(meaning.slicePath() + "/upf")) {
            assertThat(attachment).as(what).isInstanceOf(Attachment.NoSession.class);
            return;
        }
        assertThat(attachment).as(what).isInstanceOf(Attachment.Session.class);
        assertThat(core.plmns(imsi)).as(what).contains(meaning.plmn());
        var session = (Attachment.Session) attachment;
        sessions++;
        JsonNode domain = meaning.domain();
        assertThat(pool(session.address().replaceFirst("[0-9]+$", "0/24"), session.dns(), session.mtu()))
                .as(what)
                .isEqualTo(listed.getOrDefault(
                        meaning.groupPath() + "/ip-domain",
                        pool(
                                domain.path("subnet").asText(),
                                domain.path("dns-primary").asText(),
                                domain.path("mtu").asInt())));
        String ofClass = meaning.groupPath() + "/traffic-class";
        assertThat(quality(session.defaultFlow()))
                .as(what)
                .isEqualTo(listed.getOrDefault(ofClass, quality(meaning.defaultFlow())));
        assertThat(rates(session.defaultFlow())).as(what).isEqualTo(rates(meaning.defaultFlow()));
        if (hasListedFilter(meaning, listed.keySet())) {
            return;
        }
        Function<Attachment.Flow, Object> compared = flow -> listed.containsKey(ofClass) ? rates(flow) : flow;
        assertThat(PROBES)
                .as("%s: packets that are not treated as %s says", what, meaning.slice())
                .filteredOn(packet -> !session.flow(packet)
                        .map(compared)
                        .equals(meaning.flow(packet).map(compared)))
                .isEmpty();
    }

    private static boolean hasListedFilter(Meaning meaning, Set<String> listed) {
        return meaning.slice().findValuesAsText("application").stream()
                .anyMatch(name -> listed.contains(meaning.slicePath() + "/filter[application=" + name + "]")
                        || listed.stream()
                                .anyMatch(path -> path.startsWith("/application[application-id=" + name + "]")
                                        && !path.contains("/mbr/")));
    }

    private static String pool(String subnet, String dns, int mtu) {
        return "subnet " + subnet + ", DNS server " + (dns.isEmpty() ? "none" : dns) + ", MTU " + mtu;
    }

    private static String quality(Attachment.Flow flow) {
        return "5QI " + flow.fiveQi() + ", ARP " + flow.arp();
    }

    private static List<Long> rates(Attachment.Flow flow) {
        return List.of(flow.uplink(), flow.downlink());
    }
}
