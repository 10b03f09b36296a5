package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class PodFaultTest {
    @Test
    void podWithoutAProbeHasToRunForHalfAMinute() {
        Instant started = Instant.parse("2027-01-01T12:00:00Z");
        ObjectNode pod = JsonNodeFactory.instance.objectNode();
        pod.withArray("/status/containerStatuses")
                .addObject()
                .withObject("/state/running")
                .put("startedAt", started.toString());

        assertThat(PodFault.ofUnprobed(pod, started.plusSeconds(29))).isPresent();
        assertThat(PodFault.ofUnprobed(pod, started.plusSeconds(30))).isEmpty();
    }
}
