package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.getRequest;
import static dev.trimtab.api.gnmi.GnmiClient.json;
import static dev.trimtab.api.gnmi.GnmiClient.setRequest;
import static dev.trimtab.api.gnmi.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.runtime.Shares;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import io.grpc.Status.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What readers and subscribers see beside several writers. */
class ConsistencyTest extends GnmiTest {
    private static final int WRITERS = 8;
    private static final int SETS = 50;

    private SetResponse setBoth(int value) {
        return client.set(setRequest(target)
                .addUpdate(json("/box/low", "" + value))
                .addUpdate(json("/box/high", "" + value))
                .build());
    }

    @Test
    @DisplayName(
            "GET-17, SET-20, BND-1: concurrent Sets have one order, no reader sees half of one, and each notification has its own time")
    void concurrentSetsHaveOneOrder() {
        setBoth(-1);
        Map<Integer, Long> times = new ConcurrentHashMap<>();
        List<Integer> order = new ArrayList<>();
        try (Stream stream =
                Stream.open(client, Stream.request(Stream.list(target, Mode.STREAM, "/box/low", "/box/high")))) {
            stream.untilSync();
            try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                var all = CompletableFuture.allOf(IntStream.range(0, WRITERS)
                        .mapToObj(writer -> CompletableFuture.runAsync(
                                () -> IntStream.range(writer * SETS, (writer + 1) * SETS)
                                        .forEach(value ->
                                                times.put(value, setBoth(value).getTimestamp())),
                                threads))
                        .toArray(CompletableFuture[]::new));
                do {
                    GetResponse read = client.get(
                            getRequest(target, "/box/low", "/box/high").build());
                    assertThat(read.getNotification(0).getUpdate(0).getVal())
                            .isEqualTo(read.getNotification(1).getUpdate(0).getVal());
                } while (!all.isDone());
                all.join();
            }
            while (order.size() < WRITERS * SETS) {
                Notification next = stream.notification();
                int value = (int) next.getUpdate(0).getVal().getIntVal();
                assertThat(Stream.lines(next)).containsExactlyInAnyOrder("/box/low=" + value, "/box/high=" + value);
                assertThat(next.getTimestamp()).isEqualTo(times.get(value));
                order.add(value);
            }
        }
        assertThat(order).doesNotHaveDuplicates();
        assertThat(order.stream()
                        .collect(Collectors.groupingBy(value -> value / SETS))
                        .values())
                .allSatisfy(own -> assertThat(own).isSorted());
        assertThat(client.read(target, "/box/low")).isEqualTo("" + order.getLast());
    }

    @Test
    @DisplayName("NM-1: a change that would leave the configuration invalid is not stored, whichever leaf it writes")
    void configurationIsAlwaysValid() {
        setBoth(5);

        refused(Code.INVALID_ARGUMENT, client, target, () -> client.update(target, "/box/high", "4"));
        refused(Code.INVALID_ARGUMENT, client, target, () -> client.delete(target, "/box/high"));
    }

    @Test
    @DisplayName("SAM-4: samples keep to their grid, and a stall is not made up for")
    void samplesDoNotDrift() {
        var path =
                new SubscribedPath(dev.trimtab.model.Path.ROOT, "", true, Duration.ofNanos(100), false, Duration.ZERO);
        var sampler = new Sampler(0, path, 0, new Shares("memory", 1 << 20).lease("user"));
        for (long due = 100; due <= 10_000; due += 100) {
            sampler.begin(due + 7);
            assertThat(sampler.until(due + 7)).isEqualTo(93);
        }

        sampler.begin(20_050);

        assertThat(sampler.until(20_050)).isEqualTo(50);
    }

    @Test
    @DisplayName("SAM-5: a leaf that is removed is left out of the samples, without a delete")
    void removedLeafLeavesTheSamples() {
        client.update(target, "/box/name", "\"a\"");
        var list = Stream.list(target, Mode.STREAM, "/box");
        list.getSubscriptionBuilder(0).setMode(SubscriptionMode.SAMPLE);
        try (Stream stream = Stream.open(client, Stream.request(list))) {
            assertThat(stream.untilSync()).contains("/box/name=a");

            client.delete(target, "/box/name");

            List<String> sample;
            do {
                sample = stream.change();
            } while (sample.contains("/box/name=a"));
            assertThat(List.of(sample, stream.change())).containsOnly(List.of("/box/size=10", "/box/inner/level=3"));
        }
    }
}
