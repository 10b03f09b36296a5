package dev.trimtab.api.gnmi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.core.read.FetchedState;
import dev.trimtab.model.Path;
import dev.trimtab.model.Value;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.History;
import dev.trimtab.proto.v1.RevisionOptions;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.ReportListener;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** State that a backend reports, as clients of gNMI get it. */
class ReportedStateTest {
    private final Map<Path, ReportListener> followers = new ConcurrentHashMap<>();
    private GnmiFixture fixture;
    private GnmiClient client;
    private String target;

    private final List<Backend.Reading> state = new CopyOnWriteArrayList<>();
    private volatile boolean refusesReads;

    /** Takes every change, and says what the tests have it say. */
    private final class ReportingBackend implements Backend {
        @Override
        public long session() {
            return 1;
        }

        @Override
        public String problem() {
            return "";
        }

        @Override
        public void set(BackendChange change) {}

        @Override
        public List<Reading> read(Path at) {
            return List.of();
        }

        @Override
        public List<Module> modules() {
            return List.of();
        }

        @Override
        public void follow(Path path, ReportListener follower) {
            throw new AssertionError("a device is not asked for all of its state");
        }

        @Override
        public Runnable subscribe(List<Path> places, Topic topic, ReportListener follower) {
            if (topic == Topic.WIDE_STATE) {
                followers.put(places.getFirst(), follower);
                follower.told(List.of(), List.copyOf(state));
            }
            follower.synced();
            return () -> followers.values().remove(follower);
        }

        @Override
        public List<FetchedState.Gap> fetchState(List<Path> places, ReportListener reader) {
            if (refusesReads) {
                return List.of(new FetchedState.Gap(places.getFirst(), "denied"));
            }
            reader.told(List.of(), List.copyOf(state));
            return List.of();
        }

        @Override
        public void close() {}
    }

    @BeforeEach
    void start() throws IOException {
        fixture = new GnmiFixture(GnmiSettings.at("127.0.0.1", 0), 1000, (_, _, _) -> new ReportingBackend());
        client = fixture.client(GnmiFixture.ADMIN);
        target = client.target();
        client.update(
                "system", "/system/targets/target[name=" + target + "]/connection", "{\"address\":\"127.0.0.1\"}");
        await().ignoreExceptions()
                .until(() -> client.read("system", "/system/targets/target[name=" + target + "]/state/sync")
                        .contains("in-sync"));
    }

    @AfterEach
    void stop() {
        client.close();
        fixture.close();
    }

    @Test
    void reportIsReadWithItsAgeAndStreamed() {
        try (Stream stream = Stream.open(
                client, Stream.request(Stream.list(target, SubscriptionList.Mode.STREAM, "/box/state/count")))) {
            stream.untilSync();

            report(new Value.Uint(7));
            assertThat(stream.change()).containsExactly("/box/state/count=7");
            Instant reported = fixture.targets
                    .require(new dev.trimtab.model.TargetId(target))
                    .reported()
                    .orElseThrow();
            var answer = client.get(GnmiClient.getRequest(target, "/box/state/count")
                    .setType(GetRequest.DataType.STATE)
                    .build());
            assertThat(answer.getNotification(0).getTimestamp()).isEqualTo(Timestamps.nanos(reported));

            state.clear();
            follower().ended(false);
            assertThat(stream.change()).containsExactly("-/box/state/count");
            assertThat(stream.isSilentFor(Duration.ofMillis(200))).isTrue();
        }
        await().until(followers::isEmpty);
    }

    @Test
    @DisplayName(
            "NM-3, NM-5: CONFIG reads the configuration and STATE what is reported, also where that breaks the model's rules")
    void typesOfGetReadTheirOwnTree() {
        client.update(target, "/box/name", "\"a\"");
        state.add(new Backend.Reading(Path.parse("/shelf/book[id=x]/sequel"), new Value.Text("absent")));
        report(new Value.Uint(7));

        for (var type : List.of(GetRequest.DataType.STATE, GetRequest.DataType.OPERATIONAL)) {
            await().untilAsserted(() -> assertThat(client.get(GnmiClient.getRequest(target, "/")
                                    .setType(type)
                                    .build())
                            .getNotification(0)
                            .getUpdate(0)
                            .getVal()
                            .getJsonIetfVal()
                            .toStringUtf8())
                    .contains("\"count\":\"7\"")
                    .doesNotContain("name"));
        }
        assertThat(client.config(target)).contains("\"name\":\"a\"").doesNotContain("count", "absent");
    }

    @Test
    void unreadStateBelowAConfiguredNodeIsNotAbsent() {
        refusesReads = true;
        client.update(target, "/box/name", "\"a\"");
        GetRequest request = GnmiClient.getRequest(target, "/box")
                .setType(GetRequest.DataType.STATE)
                .build();

        await().untilAsserted(() -> assertThatThrownBy(() -> client.get(request))
                .hasMessageStartingWith("UNAVAILABLE: the state at /box (denied) is not available"));
    }

    @Test
    void subscriptionThatResumesGetsThePresentStateAndTheHistoryNone() {
        long time = client.update(target, "/box/name", "\"a\"").getTimestamp();
        report(new Value.Uint(7));
        await().ignoreExceptions()
                .until(() -> client.read(target, "/box/state/count").contains("7"));
        SubscribeRequest once = Stream.request(Stream.list(target, SubscriptionList.Mode.ONCE, "/box"));
        var resume =
                SetExtension.of(RevisionOptions.newBuilder().setResumeAfter(1).build());
        var snapshot = Extension.newBuilder().setHistory(History.newBuilder().setSnapshotTime(time));

        assertThat(Stream.open(client, once.toBuilder().addExtension(resume).build())
                        .untilSync())
                .containsExactly("/box/state/count=7");
        assertThat(Stream.open(client, once.toBuilder().addExtension(snapshot).build())
                        .untilSync())
                .contains("/box/name=a")
                .doesNotContain("/box/state/count=7");
    }

    @Test
    @DisplayName("CSB-1: a config subscription asks no device for state, and gets none that another stream follows")
    void configSubscriptionGetsNoState() {
        report(new Value.Uint(7));
        SubscribeRequest all =
                Stream.request(Stream.list(target, SubscriptionList.Mode.STREAM, "/box/state/count", "/box/name"));
        try (Stream config = Stream.open(
                client, all.toBuilder().addExtension(Stream.CONFIG_ONLY).build())) {
            assertThat(config.untilSync()).isEmpty();
            assertThat(followers).isEmpty();

            try (Stream both = Stream.open(client, all)) {
                assertThat(both.untilSync()).containsExactly("/box/state/count=7");
                report(new Value.Uint(8));
                assertThat(both.change()).containsExactly("/box/state/count=8");
                client.update(target, "/box/name", "\"a\"");

                assertThat(config.change()).containsExactly("/box/name=a");
                assertThat(config.next().getExtension(0).hasConfigSubscription())
                        .isTrue();
                client.update(target, "/box/name", "\"b\"");
                assertThat(config.change()).containsExactly("/box/name=b");
            }
        }
    }

    private ReportListener follower() {
        return Objects.requireNonNull(followers.get(Path.parse("/box/state/count")));
    }

    private void report(Value value) {
        state.add(new Backend.Reading(Path.parse("/box/state/count"), value));
        followers.values().forEach(follower -> follower.told(List.of(), List.of(state.getLast())));
    }
}
