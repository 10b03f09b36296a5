package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kubernetes.KubeClient;
import dev.trimtab.adapter.kubernetes.KubeConnection;
import dev.trimtab.adapter.kubernetes.KubeKind;
import dev.trimtab.fixtures.kubernetes.SimulatedApiServer;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class WorkloadPodsTest {
    private static final KubeKind POD = KubeKind.namespaced("v1", "Pod");
    private static final KubeKind EVENT = KubeKind.namespaced("v1", "Event");
    private static final String CREATING =
            "'containerStatuses': [{'name': 'main', 'state': {'waiting': {'reason': 'ContainerCreating'}}}]";
    private static final String NO_SECRET = "MountVolume.SetUp failed for volume \"certs\" : secret \"tls\" not found";

    private final SimulatedApiServer server = new SimulatedApiServer();

    @AfterEach
    void stop() {
        server.close();
    }

    private static ObjectNode json(String text) throws IOException {
        return new ObjectMapper().readValue(text.replace('\'', '"'), ObjectNode.class);
    }

    private void pod(String name, String status) throws IOException {
        ObjectNode pod = POD.object("core", name, Map.of("app", "upf", "pod-template-hash", "1"));
        pod.withArray("/metadata/ownerReferences").addObject().put("name", "upf-1");
        server.store().setStatus(POD, server.store().apply(POD, pod), json("{" + status + "}"));
    }

    private void event(int minute, String reason, String message) {
        server.store()
                .apply(
                        EVENT,
                        EVENT.object("core", "event-" + minute, Map.of())
                                .put("reason", reason)
                                .put("message", message)
                                .put("lastTimestamp", "2027-01-01T12:0" + minute + ":00Z"));
    }

    private String fault() throws Exception {
        var workload = new Workload(KubeKind.namespaced("apps/v1", "Deployment"), "core", "upf", List.of());
        try (var client = new KubeClient(new KubeConnection(URI.create(server.url()), "", "", "", ""))) {
            return new WorkloadPods(client, workload, json("{'spec': {'selector': {'matchLabels': {'app': 'upf'}}}}"))
                    .worstFault()
                    .orElseThrow()
                    .text();
        }
    }

    @Test
    void newestWarningSaysWhyAPodHasNotStarted() throws Exception {
        pod("new", CREATING);
        event(1, "Scheduled", "Successfully assigned core/new to node1");
        assertThat(fault()).isEqualTo("pod new has not started");

        event(2, "FailedMount", NO_SECRET);
        assertThat(fault()).isEqualTo("pod new has not started after FailedMount: secret \"tls\" not found");

        event(
                3,
                "FailedCreatePodSandBox",
                "Failed to create pod sandbox: failed to setup network for sandbox \"" + "a".repeat(64)
                        + "\": network-attachment-definitions.k8s.cni.cncf.io \"access\" not found\n': StdinData: {\"type\": \"multus-shim\"}");
        assertThat(fault())
                .endsWith(
                        "FailedCreatePodSandBox: network-attachment-definitions.k8s.cni.cncf.io \"access\" not found");

        event(4, "FailedMount", "x".repeat(5000));
        assertThat(fault()).hasSizeLessThan(400);
    }

    @Test
    void warningIsOutdatedOnceThePodHasItsSandbox() throws Exception {
        pod("new", CREATING + ", 'conditions': [{'type': 'PodReadyToStartContainers', 'status': 'True'}]");
        event(1, "FailedMount", NO_SECRET);

        assertThat(fault()).isEqualTo("pod new has not started");
    }

    @Test
    void evictedPodCountsOnlyWithoutAnotherFault() throws Exception {
        pod("old", "'reason': 'Evicted', 'message': 'The node was low on resource: memory.'");
        assertThat(fault()).startsWith("pod old was stopped by its node");

        pod("new", "'containerStatuses': [{'name': 'main', 'state': {'running': {}}}]");
        assertThat(fault()).isEqualTo("pod new runs, but its container main is not ready");
    }
}
