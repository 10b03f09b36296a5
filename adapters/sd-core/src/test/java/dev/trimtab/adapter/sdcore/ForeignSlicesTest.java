package dev.trimtab.adapter.sdcore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.http.HttpPatience;
import dev.trimtab.adapter.kit.http.JsonHttp;
import dev.trimtab.adapter.kit.http.Login;
import dev.trimtab.fixtures.sdcore.Kind;
import dev.trimtab.fixtures.sdcore.Packet;
import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Foreign slices that decide what a target's devices get. */
class ForeignSlicesTest extends PhoneFixture {
    private static final Packet ANY = Packet.tcp("198.51.100.7", 443);

    private String path(String slice) {
        return core.coreEndpoint() + "/v1/network-slice/" + slice;
    }

    private void makeByHand(String name, String sd, String... groups) throws Exception {
        ObjectNode slice =
                core.object(Kind.NETWORK_SLICE, "hall-beta").orElseThrow().deepCopy();
        slice.put("slice-name", name).withObjectProperty("slice-id").put("sd", sd);
        slice.putArray("site-device-group");
        for (String group : groups) {
            slice.withArrayProperty("site-device-group").add(group);
        }
        try (var http = new JsonHttp(HttpPatience.defaults(), Login.NONE)) {
            http.send("POST", URI.create(path(name)), slice).orRefuse(name);
        }
    }

    private void deleteByHand(String name) throws Exception {
        try (var http = new JsonHttp(HttpPatience.defaults(), Login.NONE)) {
            http.send("DELETE", URI.create(path(name)), null).orRefuse(name);
        }
    }

    private JsonNode system(Works works) throws IOException {
        return new ObjectMapper().readTree(backend.state(works.id)).at("/trimtab-adapter:systems/system/0");
    }

    private void awaitStatus(String status) {
        await().until(() -> system(acme).path("status").asText().equals(status));
    }

    private void denyAll() throws Exception {
        acme.at("/slice/0").put("default-behavior", "DENY-ALL");
        apply(acme);
    }

    @Test
    void theCheckFindsASliceWithTheSameSstAndSdUntilItIsGone() throws Exception {
        denyAll();
        apply(other);
        backend.resume(Map.of());
        makeByHand("zz", "000011");
        assertThat(attach(A).passes(ANY)).isTrue();

        // The status is "waiting" before the first check too.
        await().untilAsserted(() -> assertThat(system(acme).path("reason").asText())
                .contains("hall-alpha", "an administrator")
                .doesNotContain("zz", "DELETE"));
        awaitStatus("waiting");

        acme.filter("payroll", "203.0.113.0/24", true);
        apply(acme);
        assertThat(system(acme).path("status").asText()).isEqualTo("waiting");
        assertThat(listedPaths(acme)).containsExactly(ALPHA);
        assertThat(listed(acme).getFirst().enforced()).contains("another slice").doesNotContain("zz");
        assertThat(listed(other)).isEmpty();

        deleteByHand("zz");
        awaitStatus("in-sync");
        assertThat(listed(acme)).isEmpty();
        assertThat(attach(A).passes(ANY)).isFalse();
    }

    @Test
    void aSliceThatHoldsAGroupIsFoundAndTheGroupIsServedWhenItIsGone() throws Exception {
        denyAll();
        makeByHand("gamma", "000077", "hall-robots");
        acme.at("/slice/0").put("sd", "78");
        apply(acme);

        assertThat(system(acme).path("status").asText()).isEqualTo("waiting");
        assertThat(system(acme).path("reason").asText()).contains("hall-robots").doesNotContain("gamma", "DELETE");
        assertThat(listedPaths(acme)).containsExactly(HALL + "/device-group[device-group-id=hall-robots]");

        deleteByHand("gamma");
        backend.resume(Map.of());
        awaitStatus("in-sync");
        assertThat(attach(A).passes(ANY)).isFalse();
    }

    @Test
    void aRefusalNamesNoForeignSliceAndStaysTheStatus() throws Exception {
        backend.resume(Map.of());
        apply(acme);
        makeByHand("gamma", "000077", "hall-robots");
        acme.at("/slice/0").put("sd", "77");

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> apply(acme))
                .withMessageContaining("Write another sd")
                .withMessageNotContainingAny("gamma", "DELETE", "no target");

        int reads = core.reads();
        await().until(() -> core.reads() > reads + 40);
        assertThat(system(acme).path("status").asText()).isEqualTo("refused");
    }

    @Test
    void theSliceOfAnotherTargetIsNotNamed() throws Exception {
        apply(other);
        acme.at("/slice/0").put("sd", "21");

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> apply(acme))
                .withMessageNotContaining("yard");
    }
}
