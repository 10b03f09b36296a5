package dev.trimtab.adapter.sdcore;

import static dev.trimtab.fixtures.sdcore.Packet.tcp;
import static dev.trimtab.fixtures.sdcore.Packet.udp;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.fixtures.sdcore.Attachment;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.Packet;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which packets of a device pass. */
class FiltersAtTheCoreTest extends PhoneFixture {
    private static final String SERVER = "203.0.113.5";
    private static final Packet ELSEWHERE = tcp("198.51.100.7", 443);

    @ParameterizedTest
    @CsvSource({"ALLOW-ALL, false", "DENY-ALL, true"})
    void aFilterWithTheDefaultPriorityActs(String behavior, boolean allow) throws Exception {
        acme.at("/slice/0").put("default-behavior", behavior);
        acme.filter("payroll", "203.0.113.0/24", allow);
        apply(acme);

        assertThat(attach(A).passes(tcp(SERVER, 443))).isEqualTo(allow);
        assertThat(attach(A).passes(ELSEWHERE)).isEqualTo(!allow);
        assertThat(listed(acme)).isEmpty();
    }

    @Test
    void priorityZeroStaysBeforeOneAndOfEqualPrioritiesDenyComesFirst() throws Exception {
        acme.filter("open", "203.0.113.5/32", true).put("priority", 0);
        acme.filter("also", "203.0.113.6/32", true).put("priority", 1);
        acme.filter("shut", "203.0.113.0/24", false).put("priority", 1);
        apply(acme);

        assertThat(attach(A).passes(tcp(SERVER, 443))).isTrue();
        assertThat(attach(A).passes(tcp("203.0.113.6", 443))).isFalse();
    }

    @Test
    void endpointsWhoseNamesRunTogetherKeepTheirRules() throws Exception {
        acme.filter("pay-roll", "203.0.113.5/32", false, 443, 443).put("priority", 5);
        acme.filter("pay", "203.0.113.6/32", false, 443, 443).put("priority", 6);
        ((ObjectNode) acme.root.at("/onf-application:application/1/endpoint/0")).put("endpoint-id", "roll-ports");
        apply(acme);

        assertThat(List.of(tcp(SERVER, 443), tcp("203.0.113.6", 443))).noneMatch(attach(A)::passes);
    }

    @ParameterizedTest
    @CsvSource({"2001:db8::/32, false", "::/0, false", "0.0.0.0/32, false", "0.0.0.0/8, true", "0.0.0.0/1, true"})
    void aPrefixOpensNoMoreThanItself(String prefix, boolean isSent) throws Exception {
        acme.at("/slice/0").put("default-behavior", "DENY-ALL");
        acme.filter("odd", prefix, true).put("priority", 10);
        apply(acme);

        assertThat(attach(A).passes(ELSEWHERE)).isFalse();
        assertThat(attach(A).passes(tcp("0.1.2.3", 443))).isEqualTo(isSent);
        assertThat(listedPaths(acme).contains(ALPHA + "/filter[application=odd]"))
                .isEqualTo(!isSent);
    }

    @ParameterizedTest
    @CsvSource({"8000, 8099", "8000, 8100", "8000, 8250", "1, 65535", "0, 65535"})
    void aRangeOfPortsActsToItsEnds(int first, int last) throws Exception {
        acme.filter("wide", SERVER + "/32", false, first, last).put("priority", 10);
        apply(acme);

        Attachment.Session session = attach(A);
        assertThat(IntStream.rangeClosed(1, 65_535)
                        .filter(port -> !session.passes(tcp(SERVER, port)))
                        .toArray())
                .isEqualTo(IntStream.rangeClosed(Math.max(1, first), last).toArray());
        assertThat(session.passes(udp(SERVER, 8050))).isTrue();
        assertThat(listed(acme)).isEmpty();
    }

    @Test
    void aRangeThatTheCoreHasNoRoomForIsRefused() {
        acme.filter("wide", SERVER + "/32", false, 1000, 4099);

        assertRefused(acme, "would need 33 filtering rules", "room for 32", "one for each 100 ports");
    }

    @Test
    void portZeroIsRefused() {
        acme.filter("zero", SERVER + "/32", true, 0, 0);

        assertRefused(acme, "port 0 of /application[application-id=zero]/endpoint[endpoint-id=ports]", "0 to 65535");
    }

    @Test
    void storedRangesThatCannotActAreListedAndBlockNothing() throws Exception {
        acme.filter("wide", SERVER + "/32", false, 1024, 65_535);
        acme.filter("zero", "203.0.113.6/32", false, 0, 0);
        storeUnchecked(acme);
        acme.filter("narrow", "203.0.113.7/32", false, 1000, 1199);
        apply(acme);

        assertThat(attach(A).passes(tcp(SERVER, 2000))).isTrue();
        assertThat(attach(A).passes(tcp("203.0.113.7", 1150))).isFalse();
        assertThat(listed(acme))
                .extracting(remark -> remark.path().toString(), Remark::enforced)
                .containsExactlyInAnyOrder(
                        tuple(ALPHA + "/filter[application=wide]", "no rule to deny 203.0.113.5/32 TCP 1024-65535"),
                        tuple(
                                "/application[application-id=zero]/endpoint[endpoint-id=ports]/port-start",
                                "every port"));
    }

    @Test
    void theThirtyThirdRuleOfACoreIsRefusedWhoeverBringsIt() throws Exception {
        acme.filter("wide", SERVER + "/32", false, 1000, 3799);
        apply(acme);
        apply(other);
        assertThat(attach("208930100000022").passes(ELSEWHERE)).isTrue();

        other.filter("one", SERVER + "/32", false);

        assertRefused(other, "would need 33 filtering rules");
    }

    @Test
    void storedRulesBeyondTheRoomAreListedAndMayShrinkButNotGrow() throws Exception {
        IntStream.range(0, 30).forEach(i -> acme.filter("host-" + i, "203.0.113." + i + "/32", false));
        storeUnchecked(acme, other);
        assertThat(listed(acme)).isEmpty();
        assertThat(listed(other)).hasSize(2).allMatch(remark -> remark.reason().contains("overflow"));

        acme.at("/slice/0")
                .put("default-behavior", "DENY-ALL")
                .withArrayProperty("filter")
                .remove(0);
        apply(acme);
        assertThat(attach(A).passes(ELSEWHERE)).isFalse();

        Works earlier = other.copy();
        earlier.at("/slice/1").put("sd", "1");
        earlier.at("/slice/0").put("sd", "2");
        assertRefused(earlier, "would need 33 filtering rules");

        acme.filter("more", SERVER + "/32", false);
        assertRefused(acme, "would need 34 filtering rules");
    }

    @Test
    void aRangeThatIsSplitStaysSoAtACoreThatIsOverfull() throws Exception {
        acme.filter("wide", SERVER + "/32", false, 1000, 3999);
        storeUnchecked(acme, other);

        assertThat(attach(A).passes(tcp(SERVER, 3999))).isFalse();
    }

    @Test
    void aSecondSliceWithTheSameSstAndSdIsRefusedAcrossSitesAndTargets() throws Exception {
        acme.at("/slice/0").put("default-behavior", "DENY-ALL");
        apply(acme);

        other.at("/slice/0").put("sst", "01").put("sd", "000011");
        assertRefused(other, "slice[slice-id=yard-alpha]", "sst 1 and sd 000011", "Write another sd");

        acme.root.withArrayProperty("onf-site:site").add(other.at(""));
        assertRefused(acme, "slice[slice-id=yard-alpha]", "sst 1 and sd 000011");
        assertThat(attach(A).passes(ELSEWHERE)).isFalse();
    }

    @Test
    void aSliceThatWasMadeByHandKeepsItsSstAndSd() {
        core.tamper(Kind.NETWORK_SLICE, "default", Works.json("{'slice-id': {'sst': '1', 'sd': '000011'}}"));

        assertRefused(acme, "sst 1 and sd 000011");
    }

    @Test
    void slicesMaySwapTheirSdsOrBeRenamed() throws Exception {
        acme.at("/slice/0").put("default-behavior", "DENY-ALL");
        apply(acme);

        acme.at("/slice/0").put("sd", "12");
        acme.at("/slice/1").put("sd", "11");
        apply(acme);
        acme.at("/slice/0").put("slice-id", "renamed");
        apply(acme);

        assertThat(attach(A).passes(ELSEWHERE)).isFalse();
        assertThat(attach(B).passes(ELSEWHERE)).isTrue();
    }

    @Test
    void storedSlicesThatCollideStayAndBothOwnersSeeIt() throws Exception {
        acme.at("/slice/0").put("default-behavior", "DENY-ALL");
        other.at("/slice/0").put("sd", "11");
        storeUnchecked(acme, other);

        acme.filter("payroll", SERVER + "/32", false);
        apply(acme);

        assertThat(attach(A).passes(ELSEWHERE))
                .as("the later slice's rules count")
                .isTrue();
        assertThat(listedPaths(acme)).containsExactly(ALPHA);
        assertThat(listedPaths(other)).containsExactly("/site[site-id=yard]/slice[slice-id=yard-alpha]");
        assertThat(listed(acme).getFirst().status()).isEqualTo(Remark.Status.DIFFERS);

        other.at("/slice/0").put("sd", "21");
        apply(other);
        assertThat(attach(A).passes(ELSEWHERE)).isFalse();
    }

    @Test
    void storedSlicesThatCollideBlockNothingWhenTheLedgerIsLost(@TempDir java.nio.file.Path empty) throws Exception {
        acme.at("/slice/1").put("sd", "11");
        storeUnchecked(acme);
        backend.close();
        folder = empty;
        open();

        acme.at("/sim-card/0").put("enable", false);
        apply(acme);

        assertThat(core.phones().attach(A)).isInstanceOf(Attachment.Rejected.class);
    }

    @Test
    void theRateOfASplitRangeIsListedWithWhatCounts() throws Exception {
        acme.filter("wide", SERVER + "/32", true, 8000, 8250);
        acme.filter("narrow", "203.0.113.6/32", true, 8000, 8099);
        acme.root
                .findParents("endpoint-id")
                .forEach(endpoint -> ((ObjectNode) endpoint).putObject("mbr").put("uplink", "2000000"));
        apply(acme);

        assertThat(listed(acme))
                .extracting(remark -> remark.path().toString(), Remark::enforced)
                .containsExactly(tuple(
                        "/application[application-id=wide]/endpoint[endpoint-id=ports]/mbr/uplink",
                        "2000000 bit/s for each of 3 ranges of ports, 6000000 bit/s together"));
    }

    @ParameterizedTest
    @CsvSource({"ALLOW-PUBLIC, false", "DENY-ALL, true"})
    void aFilterForAllTrafficIsTheOnlyRuleForTheDefaultFlow(String behavior, boolean allow) throws Exception {
        acme.at("/slice/0").put("default-behavior", behavior);
        acme.filter("first", SERVER + "/32", !allow).put("priority", 1);
        acme.filter("all", "0.0.0.0/0", allow).put("priority", 2);
        acme.filter("late", "198.51.100.0/24", !allow, 443, 443).put("priority", 3);
        apply(acme);

        assertThat(core.object(Kind.NETWORK_SLICE, "hall-alpha").orElseThrow().findValuesAsText("endpoint"))
                .containsExactly(SERVER + "/32", "0.0.0.0/0");
        assertThat(attach(A).passes(ELSEWHERE)).isEqualTo(allow);
        assertThat(attach(A).passes(tcp(SERVER, 443))).isEqualTo(!allow);
        assertThat(listed(acme)).isEmpty();
    }

    @Test
    void theAddressOfNoHostIsNotBlamedOnIpv6() throws Exception {
        acme.filter("odd", "0.0.0.0/32", true);
        apply(acme);

        assertThat(listed(acme))
                .isNotEmpty()
                .noneMatch(remark -> remark.reason().contains("IPv4 only"));
    }
}
