package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.json;
import static dev.trimtab.api.gnmi.GnmiClient.setRequest;
import static dev.trimtab.api.gnmi.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.UpdateResult;
import io.grpc.Status.Code;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class UnionReplaceTest extends GnmiTest {
    private SetResponse union(Update... parts) {
        return client.set(setRequest(target).addAllUnionReplace(List.of(parts)).build());
    }

    private static Update from(String origin, Update update) {
        return update.toBuilder()
                .setPath(update.getPath().toBuilder().setOrigin(origin))
                .build();
    }

    @Test
    @DisplayName(
            "UNR-1: the named subtrees become the union of the values, in whatever order they come; the rest stays")
    void replacesByTheUnion() {
        client.update(
                target,
                "/",
                "{\"demo:box\":{\"name\":\"old\",\"big\":\"1\"},\"demo:shelf\":{\"book\":[{\"id\":\"kept\"}]}}");

        SetResponse answer = union(
                json("/box/inner", "{\"deep\":\"x\"}"),
                json("/box", "{\"name\":\"new\"}"),
                json("/demo:box", "{\"on\":true}"));

        assertThat(answer.getResponseList())
                .extracting(UpdateResult::getOp)
                .hasSize(3)
                .containsOnly(UpdateResult.Operation.UNION_REPLACE);
        assertThat(client.config(target))
                .contains("\"name\":\"new\"", "\"deep\":\"x\"", "\"on\":true", "kept")
                .doesNotContain("big");
    }

    @Test
    @DisplayName(
            "UNR-2, ORG-6: values that contradict each other are refused with both paths, and a failure in one origin undoes all")
    void refusesContradictions() {
        assertThat(refused(
                        Code.INVALID_ARGUMENT,
                        client,
                        target,
                        () -> union(json("/box", "{\"inner\":{\"level\":1}}"), json("/box/inner", "{\"level\":2}"))))
                .contains("at /box and at /box/inner", "/box/inner/level");
        assertThat(refused(
                        Code.INVALID_ARGUMENT,
                        client,
                        target,
                        () -> union(json("/box", "{\"radius\":1}"), json("/box/side", "2"))))
                .contains("different cases");
        refused(
                Code.INVALID_ARGUMENT,
                client,
                target,
                () -> union(from("openconfig", json("/box/name", "\"a\"")), from("demo", json("/box/size", "0"))));
    }

    @Test
    @DisplayName("UNR-3: an explicit value beats the default that another value leaves in place")
    void explicitBeatsDefault() {
        union(
                from("demo", json("/box", "{\"size\":20}")),
                from("openconfig", json("/", "{\"demo:box\":{\"name\":\"a\"}}")));

        assertThat(client.read(target, "/box/size")).isEqualTo("20");
        assertThat(client.read(target, "/box/inner/level")).isEqualTo("3");
    }

    @Test
    @DisplayName("UNR-4: the same value may come twice, and the same request again changes nothing")
    void isIdempotent() {
        Update[] parts = {
            json("/shelf", "{\"book\":[{\"id\":\"a\",\"pages\":5}]}"),
            json("/shelf/book[id=a]", "{\"pages\":5,\"title\":\"A\"}")
        };
        union(parts);
        long last = fixture.store.lastIndex();

        union(parts);

        assertThat(fixture.store.lastIndex()).isEqualTo(last);
        assertThat(client.read(target, "/shelf/book[id=a]/title")).isEqualTo("\"A\"");
    }
}
