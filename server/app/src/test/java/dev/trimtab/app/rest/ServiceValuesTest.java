package dev.trimtab.app.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.services.ServicesFeature;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.drift.Drift;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server with no other feature than services. One instance owns the thing {@code a}. */
class ServiceValuesTest {
    private static final String SYSTEM = "/system/v1.0.x/system/system";
    private static final String THINGS = "/probe/v1.0.x/probe/things";
    private static final String BIG = THINGS + "/thing/a/big";
    private static final String TARGET = "/api/v1/targets/probe";
    private static final String YANG = """
            module orders {
              yang-version 1.1; namespace "urn:orders"; prefix o;
              import trimtab-service { prefix svc; }
              list order { key name; leaf name { type string; } uses svc:instance; }
            }
            """;
    private static final String TEMPLATE = """
            model: orders
            version: 1.0.0
            instances: /order
            targets:
              probe: {model: probe, version: 1.0.0, name: probe}
            rules:
              - {name: thing, target: probe, path: "/things/thing[name={name}]", value: {big: 7}}
            """;

    private RestFixture rest;

    @BeforeEach
    void start(@TempDir java.nio.file.Path folder) {
        rest = new RestFixture(
                folder,
                List.of(p ->
                        new ServicesFeature(p.kernel(), p.ownership(), p.base().backends())));
        ok(rest.put(
                SYSTEM + "/models/model/orders/1.0.0",
                "{'source':[{'file-name':'orders.yang','implemented':true,'text':" + TextNode.valueOf(YANG) + "}]}"));
        ok(rest.put(SYSTEM + "/targets/target/orders", "{'model':'orders','version':'1.0.0'}"));
        ok(rest.put(
                SYSTEM + "/services/service/order",
                "{'role':'administrator','shared-target':['probe'],'template':" + TextNode.valueOf(TEMPLATE) + "}"));
        ok(rest.put("/orders/v1.0.x/orders/order/a", "{}"));
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private static void ok(Answer answer) {
        assertThat(answer.status()).as(answer.text()).isBetween(200, 204);
    }

    @Test
    void ownersAndOverridesNeedNoGit() {
        assertThat(rest.get(BIG).header("Trimtab-Authority")).isEqualTo("service");
        assertThat(rest.get(THINGS).header("Trimtab-Authority")).isEqualTo("trimtab, service");
        assertThat(rest.put(BIG, "'8'").status()).isEqualTo(409);

        ok(rest.post(TARGET + "/overrides", "{'seconds':3600,'reason':'incident'}"));
        ok(rest.put(BIG, "'8'"));
        ok(rest.delete(TARGET + "/overrides"));

        await().atMost(Duration.ofMinutes(1)).until(() -> rest.get(BIG).json().asInt() == 7);
    }

    @Test
    void takeoverFromABackendIsRefusedWithTheInstanceIfAValueDiffers() {
        rest.hasBackend = true;
        rest.drift = new Drift(
                Instant.EPOCH, List.of(new Edit.Put(Path.parse("/things/thing[name=a]/big"), "\"7\"", "\"8\"")), 1);

        assertThat(rest.post(TARGET + "/drift/adopt", "").text()).contains("service instance /order[name=a]");
        rest.device = new DeviceConfiguration(
                "{'probe:things':{'thing':[{'name':'a','big':'8'}]}}".replace('\'', '"'), List.of());
        assertThat(rest.post(TARGET + "/import", "").text()).contains("service instance /order[name=a]");

        rest.device = new DeviceConfiguration(
                "{'probe:things':{'thing':[{'name':'a','big':'7'},{'name':'b'}]}}".replace('\'', '"'), List.of());
        ok(rest.post(TARGET + "/import", ""));
        assertThat(rest.get(BIG).header("Trimtab-Authority")).isEqualTo("service");
    }
}
