package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.getRequest;
import static dev.trimtab.api.gnmi.GnmiClient.json;
import static dev.trimtab.api.gnmi.GnmiClient.setRequest;
import static dev.trimtab.api.gnmi.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.codec.SetExtension;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.History;
import dev.trimtab.proto.gnmi.ext.TimeRange;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.proto.v1.RevisionOptions;
import dev.trimtab.proto.v1.SetOptions;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.stub.MetadataUtils;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The history extension, expected revisions, and subscriptions that resume. */
class RevisionsTest extends GnmiTest {
    private long name(String name) {
        return client.update(target, "/box/name", "\"" + name + "\"").getTimestamp();
    }

    private Stream open(GnmiClient who, Mode mode, boolean updatesOnly, Extension extension) {
        return Stream.open(
                who,
                Stream.request(Stream.list(target, mode, "/box").setUpdatesOnly(updatesOnly)).toBuilder()
                        .addExtension(extension)
                        .build());
    }

    private Stream open(Mode mode, Extension extension) {
        return open(client, mode, false, extension);
    }

    private static Extension at(long time) {
        return Extension.newBuilder()
                .setHistory(History.newBuilder().setSnapshotTime(time))
                .build();
    }

    private static Extension range(long start, long end) {
        return Extension.newBuilder()
                .setHistory(History.newBuilder()
                        .setRange(TimeRange.newBuilder().setStart(start).setEnd(end)))
                .build();
    }

    private static Extension after(long revision) {
        return SetExtension.of(
                RevisionOptions.newBuilder().setResumeAfter(revision).build());
    }

    private static long revision(List<Extension> extensions) {
        return SetExtension.revision(extensions).orElseThrow().getRevision();
    }

    @Test
    @DisplayName("HIS-3: a snapshot is the configuration as it was at that time")
    void snapshot() {
        long first = name("a");
        long second = name("b");
        client.delete(target, "/box/name");

        assertThat(open(Mode.ONCE, at(first - 1)).untilSync()).containsExactly("/box/size=10", "/box/inner/level=3");
        assertThat(open(Mode.ONCE, at(second - 1)).untilSync()).contains("/box/name=a");
        Stream stream = open(Mode.ONCE, at(second));
        Notification then = stream.notification();
        assertThat(Stream.lines(then)).contains("/box/name=b");
        assertThat(then.getTimestamp()).isEqualTo(second);
        assertThat(stream.end().getCode()).isEqualTo(Code.OK);
    }

    @Test
    @DisplayName(
            "HIS-4: a range is the configuration at its start and each change before its end, with the time of its commit")
    void halfOpenRange() {
        client.update(target, "/box", "{\"name\":\"a\",\"on\":true}");
        long start = name("b");
        client.delete(target, "/box/name");
        long end = name("c");

        Stream stream = open(Mode.STREAM, range(start, end));

        assertThat(stream.untilSync()).contains("/box/name=a");
        assertThat(stream.notification().getTimestamp()).isEqualTo(start);
        assertThat(stream.change()).containsExactly("-/box/name");
        assertThat(stream.end().getCode()).isEqualTo(Code.OK);
        assertThat(stream.isSilentFor(Duration.ZERO)).isTrue();
    }

    @Test
    @DisplayName("HIS-4: a range that ends in the future goes on with the changes as they come")
    void openRange() {
        name("a");
        try (Stream stream = open(client, Mode.STREAM, true, range(0, Long.MAX_VALUE))) {
            assertThat(stream.untilSync()).isEmpty();
            assertThat(stream.change()).containsExactly("/box/name=a");
            name("b");
            assertThat(stream.change()).containsExactly("/box/name=b");
        }
    }

    @Test
    @DisplayName("HIS-2: a time in the future is not served, and each request needs its mode")
    void refusesWhatItCannotServe() {
        assertThat(open(Mode.ONCE, at(Long.MAX_VALUE)).end().getCode()).isEqualTo(Code.UNIMPLEMENTED);
        for (Stream wrong : List.of(
                open(Mode.STREAM, at(1)),
                open(Mode.ONCE, range(1, 2)),
                open(Mode.STREAM, range(2, 1)),
                open(Mode.POLL, after(0)))) {
            assertThat(wrong.end().getCode()).isEqualTo(Code.INVALID_ARGUMENT);
        }
        assertThat(open(Mode.STREAM, after(7)).end().getCode()).isEqualTo(Code.NOT_FOUND);
    }

    @Test
    void pastHidesWhatThePresentHides() {
        long time = name("secret");
        client.update(target, "/box/size", "5");
        try (GnmiClient partial = fixture.client(GnmiFixture.PARTIAL)) {
            assertThat(open(partial, Mode.ONCE, false, at(time)).untilSync())
                    .containsExactly("/box/size=10", "/box/inner/level=3");
            assertThat(open(partial, Mode.ONCE, false, after(0)).untilSync()).containsExactly("/box/size=5");
        }
    }

    @Test
    void pastHasNothingOfARemovedTargetOfTheSameName() {
        String entry = "/system/targets/target[name=" + target + "]";
        long time = name("earlier");
        client.delete("system", entry);
        client.update("system", entry, "{\"model\":\"demo\",\"version\":\"1.0.0\"}");
        name("later");

        assertThat(open(Mode.ONCE, at(time)).untilSync()).noneMatch(line -> line.contains("name"));
        assertThat(open(Mode.ONCE, after(0)).untilSync()).containsExactly("/box/name=later");
        assertThat(open(Mode.ONCE, after(1)).end().getCode()).isEqualTo(Code.NOT_FOUND);
    }

    @Test
    void subscriptionResumesWithEachChangeThatItMissed() {
        client.update(target, "/box", "{\"name\":\"a\",\"on\":true}");
        long seen;
        try (Stream stream = open(client, Mode.STREAM, true, SetExtension.of(RevisionOptions.getDefaultInstance()))) {
            assertThat(revision(stream.next().getExtensionList())).isOne();
            name("b");
            seen = revision(stream.next().getExtensionList());
        }
        name("c");
        client.delete(target, "/box/name");

        try (Stream stream = open(Mode.STREAM, after(seen))) {
            assertThat(stream.untilSync()).containsExactly("/box/name=c", "-/box/name");
            name("d");
            SubscribeResponse next = stream.next();
            assertThat(Stream.lines(next.getUpdate())).containsExactly("/box/name=d");
            assertThat(revision(next.getExtensionList())).isEqualTo(5);
        }
    }

    @Test
    void resumingBesideAWriterMissesAndRepeatsNothing() {
        int count = 200;
        var writer =
                CompletableFuture.runAsync(() -> IntStream.rangeClosed(1, count).forEach(i -> name("n" + i)));
        for (long seen = 0; seen < count; ) {
            try (Stream stream = open(Mode.STREAM, after(seen))) {
                for (long until = Math.min(count, seen + 20); seen < until; ) {
                    SubscribeResponse next = stream.next();
                    seen += next.hasUpdate() ? 1 : 0;
                    assertThat(revision(next.getExtensionList())).isEqualTo(seen);
                }
            }
        }
        writer.join();
    }

    @Test
    void setExpectsTheRevisionThatGetNames() {
        name("a");
        long read = revision(client.get(getRequest(target, "/box")
                        .addExtension(SetExtension.of(RevisionOptions.getDefaultInstance()))
                        .build())
                .getExtensionList());
        SetRequest.Builder change = setRequest(target).addUpdate(json("/box/size", "5"));
        SetRequest expecting = change.clone()
                .addExtension(SetExtension.of(
                        SetOptions.newBuilder().setExpectedRevision(read).build()))
                .build();

        client.set(expecting);

        assertThat(refused(Code.ABORTED, () -> client.set(expecting))).contains("is at revision 2");
        refused(Code.ABORTED, () -> expecting("0").set(change.build()));
        refused(Code.INVALID_ARGUMENT, () -> expecting("two").set(change.build()));
        refused(Code.INVALID_ARGUMENT, () -> expecting("2").set(expecting));
        assertThat(expecting("2").set(change.build()).getResponseCount()).isOne();
    }

    private gNMIGrpc.gNMIBlockingStub expecting(String revision) {
        var metadata = new Metadata();
        metadata.put(Metadata.Key.of("trimtab-expected-revision", Metadata.ASCII_STRING_MARSHALLER), revision);
        return client.blocking.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata));
    }
}
