package dev.trimtab.api.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.workflow.Dialect;
import dev.trimtab.workflow.State;
import dev.trimtab.workflow.runtime.Cause;
import dev.trimtab.workflow.runtime.Definitions;
import dev.trimtab.workflow.runtime.Instance;
import dev.trimtab.workflow.runtime.InstanceCounts;
import dev.trimtab.workflow.runtime.Instances;
import dev.trimtab.workflow.runtime.Library;
import dev.trimtab.workflow.runtime.Workflows;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class OverviewTest {
    private static final Instant NOON = Instant.parse("2026-12-18T12:00:00Z");
    private static final int COUNT = 100;

    private static Instance ended(int number) {
        Instant time = NOON.plusSeconds(number);
        return instance("i" + number, State.Status.COMPLETED, time, time);
    }

    private static Instance instance(String id, State.Status status, Instant started, @Nullable Instant ended) {
        var large = TextNode.valueOf("x".repeat(250_000));
        NullNode none = NullNode.getInstance();
        var state = new State(status, large, List.of(), none, none, null, List.of(), false, List.of(), 0, null, null);
        return new Instance(
                id,
                "large",
                "1.0.0",
                "ann",
                "",
                started,
                ended,
                null,
                0,
                false,
                state,
                Dialect.STANDARD,
                Cause.by("ann"),
                null);
    }

    @Test
    void largeInstancesThatHaveEndedLeaveRoomForOthers() {
        try (var server = new Configured()) {
            var instances = new Instances(server.store);
            for (int i = 0; i < COUNT; i++) {
                instances.commit(instances.creation(ended(i)));
            }

            new InstanceCounts(
                            server.targets,
                            new Definitions(server.targets, new Library()),
                            instances,
                            () -> NOON.plusSeconds(COUNT))
                    .look(() -> 0);

            assertThat(server.store.records("").stream()
                            .mapToLong(record -> record.value().length)
                            .sum())
                    .isBetween(15L << 20, 16L << 20);
            assertThat(instances.find("i" + (COUNT - 1))).as("the newest").isPresent();
        }
    }

    @Test
    void anInstanceIsKeptForAMonthAfterItsEndHoweverLongItRan() {
        try (var server = new Configured()) {
            var instances = new Instances(server.store);
            Instant start = NOON.minus(Duration.ofDays(90));
            for (int days : new int[] {0, 29, 31}) {
                Instant end = NOON.minus(Duration.ofDays(days));
                instances.commit(instances.creation(instance("i" + days, State.Status.COMPLETED, start, end)));
            }

            new InstanceCounts(server.targets, new Definitions(server.targets, new Library()), instances, () -> NOON)
                    .look(() -> 0);

            assertThat(instances.all()).extracting(kept -> kept.instance().id()).containsExactlyInAnyOrder("i0", "i29");

            new InstanceCounts(
                            server.targets,
                            new Definitions(server.targets, new Library()),
                            instances,
                            () -> NOON.plus(Duration.ofDays(400)))
                    .look(() -> 0);

            assertThat(instances.all()).as("the clock may be wrong").hasSize(2);
        }
    }

    @Test
    void aChangeIsMadeOnlyIfTheInstanceCanBeKeptAfterIt() {
        String definition = """
            do:
              - fits:
                  call: trimtab.set
                  with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=a]', value: {qci: 1}}]}
                  output: {as: $input}
              - grows:
                  call: trimtab.set
                  with: {operations: [{target: acme, update: '/traffic-class[traffic-class-id=a]', value: {qci: 2}}]}
                  output: {as: '[range(5) | $input]'}
            """;
        try (var server = new Configured();
                Workflows workflows = server.engine(server.store)) {
            server.define("grow", definition);
            var input = TextNode.valueOf("x".repeat(Instances.BYTES_MAX / 4));
            String id = workflows
                    .starter()
                    .start(Configured.ANN, "grow", null, input)
                    .id();

            await().until(() -> workflows.require(Configured.ANN, id).state().status() == State.Status.FAILED);

            assertThat(server.get("/traffic-class[traffic-class-id=a]/qci").asInt())
                    .isEqualTo(1);
        }
    }

    @Test
    void aWorkflowWhoseInstancesAllFailLeavesRoomForOthers() {
        try (var server = new Configured()) {
            var instances = new Instances(server.store);
            IntStream.range(0, 67).forEach(i -> {
                String id = "i" + i;
                instances.commit(instances.creation(instance(id, State.Status.FAILED, NOON, null)));
                instances.find(id); // as when it goes on
            });
            Instance next = instance("next", State.Status.RUNNING, NOON, null);

            assertThatExceptionOfType(FailureException.class)
                    .isThrownBy(() -> instances.creation(next))
                    .withMessageContaining("there is no room for another instance of large");
            Instance other = new Instance(
                    "o",
                    "other",
                    "1.0.0",
                    "ann",
                    "",
                    NOON,
                    null,
                    null,
                    0,
                    false,
                    next.state(),
                    Dialect.STANDARD,
                    Cause.by("ann"),
                    null);
            assertThat(instances.creation(other)).isNotEmpty();
            instances.commit(List.of(
                    RecordChange.remove(instances.find("i0").orElseThrow().record())));
            assertThat(instances.all()).hasSize(66);
            assertThat(instances.creation(next)).isNotEmpty();
        }
    }
}
