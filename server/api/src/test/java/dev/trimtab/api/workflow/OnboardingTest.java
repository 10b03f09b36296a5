package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.Workflows;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/** The included workflow {@code device-onboarding}, with many SIMs and several sites. */
@Tag("rare")
final class OnboardingTest {
    private static final long IMSI = 208930100000001L;
    private static final String CARDS_IN_DEVICES = "/site[site-id=*]/device[device-id=*]/sim-card";

    private final Configured server = new Configured();
    private final Workflows workflows = server.engine(server.store);

    @BeforeEach
    void install() throws IOException {
        String library = System.getProperty("trimtab.library", "../../workflow/library");
        String text = Files.readString(java.nio.file.Path.of(library, "device-onboarding.yaml"));
        JsonNode file = new ObjectMapper().valueToTree(new Yaml().load(text));
        server.put(
                TargetId.SYSTEM, file.path("path").asText(), file.path("value").toString());
        server.put(Configured.ACME, "/traffic-class[traffic-class-id=any]", "{}");
        for (String site : List.of("rome", "oslo")) {
            server.put(Configured.ACME, "/site[site-id=" + site + "]", """
                {"imsi-definition": {"mcc": "208", "mnc": "93", "enterprise": 1, "format": "CCCNNEESSSSSSSS"},
                 "device-group": [{"device-group-id": "new-devices", "traffic-class": "any", "mbr": {"uplink": 1, "downlink": 1}}]}
                """);
        }
        workflows.start();
    }

    @AfterEach
    void close() {
        workflows.close();
        server.close();
    }

    /** Lets each site report the same SIMs, and waits until all instances are complete. */
    private List<Instance> onboard(int sims, String... sites) {
        List<Edit> reports = new ArrayList<>();
        for (int i = 0; i < sims; i++) {
            for (String site : sites) {
                String path = "/site[site-id=" + site + "]/unknown-subscriber[imsi=" + (IMSI + i) + "]/connected";
                reports.add(new Edit.Put(Path.parse(path), "\"No\"", null));
            }
        }
        server.targets.report(Configured.ACME, reports, Instant.now());
        List<Instance> ended = await().atMost(Duration.ofSeconds(60))
                .until(
                        () -> workflows.instances(
                                Configured.ANN, one -> one.state().status() != State.Status.RUNNING),
                        all -> all.size() == reports.size());
        assertThat(ended).extracting(one -> one.state().problem()).containsOnlyNulls();
        return ended;
    }

    @Test
    void simsThatComeAtOnceAreNotInEachOthersWay() {
        List<Instance> ended = onboard(50, "rome");

        assertThat(server.get(CARDS_IN_DEVICES)).hasSize(50);
        assertThat(ended).flatMap(one -> one.state().steps()).noneMatch(step -> step.result() == State.Result.FAILED);
    }

    @Test
    void aSimThatTwoSitesReportBecomesOneDevice() {
        onboard(5, "rome", "oslo");

        assertThat(server.get(CARDS_IN_DEVICES)).hasSize(5);
    }

    @Test
    void aCardInStockGetsADevice() {
        server.put(Configured.ACME, "/site[site-id=rome]/sim-card[sim-id=stock]/imsi", "\"" + IMSI + "\"");

        onboard(1, "rome");

        assertThat(server.get(CARDS_IN_DEVICES)).extracting(JsonNode::asText).containsExactly("stock");
    }
}
