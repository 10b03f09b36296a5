package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.getRequest;
import static dev.trimtab.api.gnmi.GnmiClient.jsonIetf;
import static dev.trimtab.api.gnmi.GnmiClient.path;
import static dev.trimtab.api.gnmi.GnmiClient.setRequest;
import static dev.trimtab.api.gnmi.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.Path;
import dev.trimtab.proto.gnmi.PathElem;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.gnmi.Update;
import io.grpc.Status.Code;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths as pygnmi, Telegraf and onos-config write them. */
class ClientHabitsTest extends GnmiTest {
    private static Path in(String origin, String text) {
        return path(text).toBuilder().setOrigin(origin).build();
    }

    private static Path of(String target, String text) {
        return path(text).toBuilder().setTarget(target).build();
    }

    private static Update update(Path path, String json) {
        return Update.newBuilder().setPath(path).setVal(jsonIetf(json)).build();
    }

    @ParameterizedTest
    @CsvSource({"demo, /box/name", "demo, /demo:box/name", "rfc7951, /demo:box/name", "rfc7951, /box/name"})
    void takesOriginsThatAreUnambiguous(String origin, String text) {
        Path path = in(origin, text);
        var list = Stream.list(target, Mode.STREAM)
                .addSubscription(Subscription.newBuilder().setPath(path));
        try (Stream stream = Stream.open(client, Stream.request(list))) {
            stream.untilSync();

            client.set(setRequest(target).addUpdate(update(path, "\"a\"")).build());

            assertThat(client.get(getRequest(target).addPath(path).build())
                            .getNotification(0)
                            .getUpdate(0))
                    .isEqualTo(update(path, "\"a\""));
            assertThat(stream.notification().getUpdate(0).getPath()).isEqualTo(in(origin, "/box/name"));
        }
    }

    @Test
    @DisplayName(
            "ORG-5, ORG-7: a module's origin reaches no node of another module, and there is no origin of a command line")
    void staysWithinTheOrigin() {
        client.update(target, "/box/name", "\"a\"");
        for (Path path : List.of(
                in("demo-notes", "/"),
                in("demo-notes", "/*"),
                in("demo-notes", "/box"),
                in("demo-notes", "/demo:box"),
                in("cli", "/"),
                in("cli", "/box"))) {
            refused(
                    Code.INVALID_ARGUMENT,
                    client,
                    target,
                    () -> client.set(setRequest(target).addDelete(path).build()));
            refused(
                    Code.INVALID_ARGUMENT,
                    client,
                    target,
                    () -> client.set(
                            setRequest(target).addReplace(update(path, "{}")).build()));
        }
        client.set(setRequest(target).addDelete(in("demo", "/box")).build());
        refused(Code.NOT_FOUND, () -> client.read(target, "/box/name"));
    }

    @Test
    @DisplayName("PTH-15: targets may be in the paths, and a Set of several is one transaction")
    void takesTargetsInPaths() {
        String other = client.target();
        SetRequest.Builder both = SetRequest.newBuilder().addUpdate(update(of(target, "/box/size"), "5"));
        refused(
                Code.INVALID_ARGUMENT,
                client,
                target,
                () -> client.set(both.clone()
                        .addUpdate(update(of(other, "/box/size"), "0"))
                        .build()));

        client.set(both.addUpdate(update(of(other, "/box/size"), "6")).build());

        GetResponse answer = client.get(GetRequest.newBuilder()
                .addPath(of(target, "/box/size"))
                .addPath(of(other, "/*/size"))
                .build());
        assertThat(answer.getNotification(0).getUpdate(0).getPath()).isEqualTo(of(target, "/box/size"));
        assertThat(Stream.lines(answer.getNotification(1))).containsExactly("/box/size=6");
        assertThat(answer.getNotification(1).getPrefix().getTarget()).isEqualTo(other);
        var list = Stream.list("", Mode.ONCE)
                .addSubscription(Subscription.newBuilder().setPath(of(other, "/box/size")));
        assertThat(Stream.open(client, Stream.request(list)).untilSync()).containsExactly("/box/size=6");
        refused(
                Code.INVALID_ARGUMENT,
                () -> client.set(both.setPrefix(GnmiClient.prefix(other)).build()));
    }

    @Test
    void missingTargetNamesTheSetting() {
        assertThat(refused(Code.INVALID_ARGUMENT, () -> client.read("", "/box")))
                .contains("missing target", "gnmi-target");
    }

    @ParameterizedTest
    @ValueSource(strings = {"book[id=a]", "book[id=a", "shelf/book", "book ", "demo:", ":book", "a:b:c"})
    void elementThatIsNoNameIsRefusedInADeleteToo(String name) {
        Path path = path("/shelf").toBuilder()
                .addElem(PathElem.newBuilder().setName(name))
                .build();

        assertThat(refused(
                        Code.INVALID_ARGUMENT,
                        () -> client.set(setRequest(target).addDelete(path).build())))
                .contains(name);
        refused(
                Code.INVALID_ARGUMENT,
                () -> client.get(getRequest(target).addPath(path).build()));
    }
}
