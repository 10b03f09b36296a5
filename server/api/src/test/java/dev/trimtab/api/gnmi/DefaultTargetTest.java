package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.json;
import static dev.trimtab.api.gnmi.GnmiClient.path;
import static dev.trimtab.api.gnmi.Refusals.refused;
import static dev.trimtab.api.gnmi.Stream.list;
import static dev.trimtab.api.gnmi.Stream.request;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import io.grpc.Status.Code;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Requests that name no target, where a setting names one for them. */
class DefaultTargetTest {
    private static final String ENTRY = "/system/targets/target[name=acme]";

    private GnmiFixture fixture;
    private GnmiClient client;

    @BeforeEach
    void start() throws IOException {
        GnmiSettings settings = GnmiSettings.at("127.0.0.1", 0).withTarget(new TargetId("acme"));
        fixture = new GnmiFixture(settings, 1000, (_, _, _) -> {
            throw new IllegalStateException("no target of this test has a backend");
        });
        client = fixture.client(GnmiFixture.ADMIN);
    }

    @AfterEach
    void stop() {
        client.close();
        fixture.close();
    }

    @Test
    @DisplayName(
            "PTH-16, PTH-18: a request without a target is for that of the setting, and the answer names none either")
    void requestsWithoutTargetAreForTheOneOfTheSetting() {
        client.update("system", ENTRY, "{\"model\":\"demo\",\"version\":\"1.0.0\"}");

        var set = client.set(
                SetRequest.newBuilder().addUpdate(json("/box/name", "\"a\"")).build());
        var get = client.get(GetRequest.newBuilder().addPath(path("/box/name")).build());

        assertThat(set.getPrefix().getTarget()).isEmpty();
        assertThat(get.getNotification(0).getPrefix().getTarget()).isEmpty();
        assertThat(client.read("acme", "/box/name")).isEqualTo("\"a\"");
        try (Stream stream = Stream.open(client, request(list("", Mode.STREAM, "/box/name")))) {
            assertThat(stream.untilSync()).containsExactly("/box/name=a");
            client.update("acme", "/box/name", "\"b\"");
            var change = stream.notification();
            assertThat(change.getPrefix().getTarget()).isEmpty();
            assertThat(Stream.lines(change)).containsExactly("/box/name=b");
        }
    }

    @Test
    @DisplayName("PTH-18: a target of the setting that is not there, or hidden, is refused with the setting's name")
    void missingTargetIsToldWithTheSetting() {
        var get = GetRequest.newBuilder().addPath(path("/box/name")).build();
        var set = SetRequest.newBuilder().addDelete(path("/box/name")).build();

        String missing = refused(Code.NOT_FOUND, () -> client.get(get));
        assertThat(missing).contains("gnmi-target", "acme");
        assertThat(refused(Code.NOT_FOUND, () -> client.set(set))).isEqualTo(missing);
        assertThat(Stream.open(client, request(list("", Mode.ONCE, "/box/name")))
                        .end()
                        .getDescription())
                .isEqualTo(missing);

        client.update("system", ENTRY, "{\"model\":\"demo\",\"version\":\"1.0.0\"}");
        try (GnmiClient nobody = fixture.client(GnmiFixture.NOBODY)) {
            assertThat(refused(Code.NOT_FOUND, () -> nobody.get(get))).isEqualTo(missing);
            assertThat(refused(Code.NOT_FOUND, () -> nobody.set(set))).isEqualTo(missing);
        }
    }
}
