package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.getRequest;
import static dev.trimtab.api.gnmi.GnmiClient.setRequest;
import static dev.trimtab.api.gnmi.GnmiClient.value;
import static dev.trimtab.api.gnmi.Refusals.refused;
import static dev.trimtab.api.gnmi.Stream.list;
import static dev.trimtab.api.gnmi.Stream.request;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.gnmi.TypedValue;
import io.grpc.Status.Code;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Models in which two modules have a top node of the same name, as OpenConfig's and the IETF's {@code interfaces}. */
class PreferredModuleTest {
    private static GnmiFixture fixture;
    private static GnmiClient client;

    @BeforeAll
    static void start() throws IOException {
        fixture = GnmiFixture.start();
        client = fixture.client(GnmiFixture.ADMIN);
        add("1.0.0", "");
        add("2.0.0", ",\"preferred-module\":[\"oc\"]");
    }

    @AfterAll
    static void stop() {
        client.close();
        fixture.close();
    }

    private static void add(String version, String more) {
        client.update("system", "/system/models/model[name=two][version=" + version + "]", entry(more));
    }

    private static String entry(String more) {
        return "{\"source\":[" + module("oc") + "," + module("std") + "]" + more + "}";
    }

    private static String module(String name) {
        return """
                {"file-name": "%1$s.yang", "implemented": true, "text": "module %1$s { namespace urn:%1$s; prefix p; \
                container interfaces { list interface { key name; \
                leaf name { type string; } leaf mtu { type uint16; } } } }"}""".formatted(name);
    }

    @Test
    void ambiguousNameIsRefusedWithTheNamesThatItMayMean() {
        String target = client.target("two", "1.0.0");
        String mtu = "/interfaces/interface[name=a]/mtu";

        for (String told : new String[] {
            refused(Code.INVALID_ARGUMENT, () -> client.read(target, mtu)),
            refused(Code.INVALID_ARGUMENT, () -> client.read(target, "/interfaces/interface[name=*]/mtu")),
            refused(Code.INVALID_ARGUMENT, client, target, () -> client.update(target, mtu, "1500")),
            refused(Code.INVALID_ARGUMENT, client, target, () -> client.delete(target, mtu)),
            refused(
                    Code.INVALID_ARGUMENT,
                    client,
                    target,
                    () -> client.set(setRequest(target)
                            .addUpdate(value(
                                    "/",
                                    TypedValue.newBuilder()
                                            .setJsonVal(
                                                    ByteString.copyFromUtf8("{\"interfaces\":{\"interface\":[]}}"))))
                            .build()))
        }) {
            assertThat(told).contains("oc:interfaces", "std:interfaces", "prefer");
        }
        client.update(target, "/std:interfaces/interface[name=a]/mtu", "1500");
        assertThat(client.read(target, "/std:interfaces/interface[name=a]/mtu")).isEqualTo("1500");
        refused(Code.NOT_FOUND, () -> client.read(target, "/oc:interfaces/interface[name=a]/mtu"));
    }

    @Test
    void plainNameIsThePreferredModulesInRequestsAndAnswers() {
        String target = client.target("two", "2.0.0");
        client.update(target, "/std:interfaces/interface[name=a]/mtu", "1");

        client.update(target, "/interfaces/interface[name=a]/mtu", "2");

        assertThat(client.read(target, "/oc:interfaces/interface[name=a]/mtu")).isEqualTo("2");
        assertThat(client.read(target, "/std:interfaces/interface[name=a]/mtu")).isEqualTo("1");
        assertThat(Stream.lines(client.get(getRequest(target, "/interfaces/interface[name=*]/mtu")
                                .build())
                        .getNotification(0)))
                .containsExactly("/interfaces/interface[name=a]/mtu=2");
    }

    @Test
    void subscriptionToOneIsNotToldOfTheOther() {
        String target = client.target("two", "2.0.0");
        for (String[] one : new String[][] {{"/interfaces", "/std:interfaces"}, {"/std:interfaces", "/interfaces"}}) {
            String mine = one[0] + "/interface[name=a]";
            try (Stream stream =
                    Stream.open(client, request(list(target, Mode.STREAM, one[0] + "/interface[name=*]")))) {
                stream.untilSync();

                client.update(target, one[1] + "/interface[name=a]/mtu", "1");
                client.update(target, mine + "/mtu", "2");

                assertThat(stream.change()).containsExactly(mine + "/name=a", mine + "/mtu=2");
            }
            client.delete(target, "/interfaces", "/std:interfaces");
        }
    }

    @Test
    void preferredModuleThatTheModelDoesNotImplementIsRefused() {
        assertThat(refused(
                        Code.INVALID_ARGUMENT,
                        client,
                        "system",
                        () -> add("3.0.0", ",\"preferred-module\":[\"ietf\"]")))
                .contains("ietf");
    }

    @Test
    void preferredModulesAreFixedOnceTheModelIsThere() {
        assertThat(refused(
                        Code.INVALID_ARGUMENT,
                        client,
                        "system",
                        () -> client.replace(
                                "system",
                                "/system/models/model[name=two][version=2.0.0]",
                                entry(",\"preferred-module\":[\"std\"]"))))
                .contains("add another version");
    }
}
