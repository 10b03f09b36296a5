package dev.trimtab.feature.alarms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.api.rest.RestFixture.Answer;
import dev.trimtab.feature.alarms.source.ServerAlarms;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compliance rules, on a server in memory. */
class ComplianceTest {
    private static final String SYSTEM = "/system/v1.0.x/system/system";
    private static final String RULE = SYSTEM + "/alarms/compliance-rule/qci";
    private static final String LABEL = SYSTEM + "/targets/target/acme/label/checked";
    private static final String CLASS = "/aether/v2.1.x/acme/traffic-class/";
    private static final String REPORT = "/api/v1/compliance-rules/qci/violations";

    private RestFixture rest;

    @BeforeEach
    void serve(@TempDir Path folder) {
        rest = new RestFixture(folder, List.of(AlarmsApiTest.alarms(() -> new ServerAlarms.Disk(100, 50))));
        rest.put(LABEL, "{'value': 'yes'}");
        rest.put(CLASS + "video", "{'qci': 2}");
    }

    @AfterEach
    void stop() {
        rest.close();
    }

    private Answer save(String selector, String filter) {
        return rest.put(
                RULE, "{'selector': '%s', 'path': '/traffic-class', 'filter': '%s'}".formatted(selector, filter));
    }

    private List<String> since() {
        return rest.get(REPORT).json().findValuesAsText("since");
    }

    private boolean isRaised() {
        return rest.get("/api/v1/alarms").json().findValuesAsText("type").contains("not-compliant");
    }

    @Test
    void violationsFollowConfigurationAndLabelsAndRefuseNothing() {
        assertThat(save("checked", "qci != 9").status()).isEqualTo(201);
        await().until(() -> since().size() == 1 && isRaised());
        String first = since().getFirst();

        assertThat(rest.put(CLASS + "voice", "{'qci': 3}").status()).isEqualTo(201);
        await().until(() -> since().size() == 2);
        assertThat(since()).startsWith(first);
        assertThat(rest.get("/api/v1/compliance-rules")
                        .json()
                        .at("/rules/0/violations")
                        .asInt())
                .isEqualTo(2);
        assertThat(rest.sendAs(RestFixture.basic("reader"), "GET", REPORT, "").status())
                .isEqualTo(404);

        rest.delete(LABEL);
        await().until(() ->
                !isRaised() && rest.store.records("alarms/compliance/").isEmpty());
        assertThat(rest.get(REPORT).json().path("rows")).isEmpty();
    }

    @Test
    void ruleThatCannotWorkIsRefused() {
        assertThat(save("checked", "qcx != 9").text()).contains("names nothing");
        assertThat(save("absent", "qci != 9").text()).contains("matches no target");
        assertThat(rest.get(REPORT).status()).isEqualTo(404);
    }
}
