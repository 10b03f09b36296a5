package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.json;
import static dev.trimtab.api.gnmi.GnmiClient.setRequest;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.access.identity.Credentials;
import dev.trimtab.codec.SetExtension;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.SubscriptionList;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.ext.Commit;
import dev.trimtab.proto.gnmi.ext.CommitCancel;
import dev.trimtab.proto.gnmi.ext.CommitConfirm;
import dev.trimtab.proto.gnmi.ext.CommitRequest;
import dev.trimtab.proto.gnmi.ext.CommitSetRollbackDuration;
import dev.trimtab.proto.gnmi.ext.ConfigSubscription;
import dev.trimtab.proto.gnmi.ext.ConfigSubscriptionSyncDone;
import dev.trimtab.proto.gnmi.ext.Extension;
import dev.trimtab.proto.gnmi.ext.History;
import dev.trimtab.proto.gnmi.ext.TimeRange;
import dev.trimtab.proto.v1.RevisionOptions;
import io.grpc.Status;
import io.grpc.Status.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The config subscription extension. {@link ReportedStateTest} has it for a device's state. */
class ConfigSubscriptionTest extends GnmiTest {
    private Stream open(GnmiClient who, SubscriptionList.Builder list, Extension... more) {
        return Stream.open(
                who,
                Stream.request(list).toBuilder()
                        .addExtension(Stream.CONFIG_ONLY)
                        .addAllExtension(List.of(more))
                        .build());
    }

    private Stream changes(GnmiClient who, String of, String path) {
        Stream stream = open(who, Stream.list(of, Mode.STREAM, path).setUpdatesOnly(true));
        assertThat(stream.untilSync()).isEmpty();
        return stream;
    }

    /** The responses up to the next boundary, which is the last line: {@code done}, its transaction, and its commit's id. */
    private static List<String> commit(Stream stream) {
        List<String> lines = new ArrayList<>();
        SubscribeResponse next = stream.next();
        for (; next.hasUpdate(); next = stream.next()) {
            lines.addAll(Stream.lines(next.getUpdate()));
        }
        assertThat(next.getResponseCase()).isEqualTo(SubscribeResponse.ResponseCase.RESPONSE_NOT_SET);
        ConfigSubscriptionSyncDone done =
                next.getExtension(0).getConfigSubscription().getSyncDone();
        assertThat(done.getDone()).isTrue();
        lines.add(("done " + done.getServerCommitId() + " " + done.getCommitConfirmId()).strip());
        return lines;
    }

    /** The boundary of the target's newest transaction. */
    private String done() {
        return "done "
                + fixture.targets.require(new TargetId(target)).snapshot().transaction();
    }

    private String name(String name) {
        client.update(target, "/box/name", "\"" + name + "\"");
        return done();
    }

    private String send(SetRequest.Builder request, Commit.Builder commit) {
        client.set(request.addExtension(Extension.newBuilder().setCommit(commit.setId("trial")))
                .build());
        return done();
    }

    private String nameOnTrial(String name) {
        return send(
                setRequest(target).addUpdate(json("/box/name", "\"" + name + "\"")),
                Commit.newBuilder().setCommit(CommitRequest.getDefaultInstance()));
    }

    @Test
    @DisplayName("CSB-1: ONCE, POLL and STREAM begin with the configuration, and leave out the server's own state")
    void leavesOutState() {
        String entry = "/system/targets/target[name=" + target + "]";
        assertThat(Stream.open(client, Stream.request(Stream.list("system", Mode.ONCE, entry)))
                        .untilSync())
                .anyMatch(line -> line.contains("/state/"));

        for (Mode mode : List.of(Mode.ONCE, Mode.POLL, Mode.STREAM)) {
            try (Stream stream = open(client, Stream.list("system", mode, entry))) {
                assertThat(stream.untilSync())
                        .contains(entry + "/model=demo")
                        .noneMatch(line -> line.contains("/state/"));
            }
        }
    }

    @Test
    @DisplayName("CSB-2, CSB-3: each transaction ends with one sync_done that has its number")
    void endsEachTransaction() {
        try (Stream stream = changes(client, target, "/box")) {
            String first = name("a");
            client.set(setRequest(target)
                    .addDelete(GnmiClient.path("/box/name"))
                    .addUpdate(json("/box/size", "5"))
                    .build());

            assertThat(commit(stream)).containsExactly("/box/name=a", first);
            assertThat(commit(stream)).containsExactly("-/box/name", "/box/size=5", done());
        }
    }

    @Test
    void transactionOfManyNotificationsHasOneBoundary() {
        var request = setRequest(target);
        for (int i = 0; i < 3; i++) {
            request.addUpdate(json("/shelf/book[id=" + i + "]/title", "\"" + "x".repeat(300_000) + "\""));
        }
        try (Stream stream = changes(client, target, "/shelf/book/title")) {
            client.set(request.build());

            assertThat(commit(stream)).hasSize(4).endsWith(done());
        }
    }

    @Test
    void transactionOfSeveralTargetsHasOneBoundaryAfterTheLast() {
        List<String> all = List.of(target, client.target(), client.target(), client.target());
        try (Stream stream = changes(client, "*", "/box/signed")) {
            for (int round = 1; round <= 50; round++) {
                var request = SetRequest.newBuilder();
                for (String one : all) {
                    Update.Builder update = json("/box/signed", Integer.toString(round)).toBuilder();
                    update.getPathBuilder().setTarget(one);
                    request.addUpdate(update);
                }
                client.set(request.build());

                assertThat(commit(stream)).hasSize(all.size() + 1).endsWith(done());
            }
        }
    }

    @Test
    @DisplayName("CSB-3: a confirmed commit has its id, and its confirmation sends nothing")
    void namesAConfirmedCommit() {
        try (Stream stream = changes(client, target, "/box")) {
            String trial = nameOnTrial("a");
            send(setRequest(target), Commit.newBuilder().setConfirm(CommitConfirm.getDefaultInstance()));
            String plain = name("b");

            assertThat(commit(stream)).containsExactly("/box/name=a", trial + " trial");
            assertThat(commit(stream)).containsExactly("/box/name=b", plain);
        }
    }

    @Test
    @DisplayName(
            "CSB-3: the undo after a cancellation has the commit's id, also for a stream that began after the commit")
    void namesTheCommitThatIsCancelled() {
        nameOnTrial("a");
        try (Stream stream = changes(client, target, "/box/name")) {
            String undo = send(setRequest(target), Commit.newBuilder().setCancel(CommitCancel.getDefaultInstance()));

            assertThat(commit(stream)).containsExactly("-/box/name", undo + " trial");
        }
    }

    @Test
    @DisplayName("CSB-3: the undo at the deadline has the commit's id")
    void namesTheCommitThatExpires() {
        var soon = CommitSetRollbackDuration.newBuilder()
                .setRollbackDuration(com.google.protobuf.Duration.newBuilder().setNanos(1));
        try (Stream stream = changes(client, target, "/box/name")) {
            String trial = nameOnTrial("a");
            send(setRequest(target), Commit.newBuilder().setSetRollbackDuration(soon));

            assertThat(commit(stream)).containsExactly("/box/name=a", trial + " trial");
            assertThat(commit(stream)).containsExactly("-/box/name", done() + " trial");
        }
    }

    @Test
    void commitIdIsOnlyForThoseWhoMaySeeItsTarget() {
        nameOnTrial("a");
        long transaction = fixture.store.lastIndex();
        var commits = fixture.transactions.confirmedCommits();

        assertThat(commits.idOf(new Principal("reader", Set.of(), "test"), transaction))
                .contains("trial");
        assertThat(commits.idOf(new Principal("nobody", Set.of(), "test"), transaction))
                .isEmpty();
    }

    @Test
    void transactionThatIsHiddenOrElsewhereSendsNothing() {
        try (GnmiClient partial = fixture.client(GnmiFixture.PARTIAL);
                Stream stream = changes(partial, target, "/box")) {
            name("hidden");
            client.update(target, "/shelf/book[id=a]/title", "\"elsewhere\"");
            client.update(target, "/box", "{\"name\":\"hidden too\",\"size\":5}");

            assertThat(commit(stream)).containsExactly("/box/size=5", done());
        }
    }

    @Test
    void secretsAreMasked() {
        String entry = "/system/credentials/credential[name=" + target + "]";
        try (GnmiClient operator = fixture.client(new Credentials.Basic("operator", "right"));
                Stream stream = changes(operator, "system", entry + "/files")) {
            client.update("system", entry, "{\"files\":{\"token\":\"hush\"}}");

            assertThat(commit(stream)).hasSize(2).startsWith(entry + "/files=(secret)");
            assertThat(open(operator, Stream.list("system", Mode.ONCE, entry + "/files"))
                            .untilSync())
                    .containsExactly(entry + "/files=(secret)");
        }
    }

    @Test
    @DisplayName("CSB-2: a subscription that resumes gets no sync_done before the sync response")
    void resumesWithOneBoundaryAfterTheSyncResponse() {
        name("a");
        name("b");
        String last = name("c");
        Extension resume =
                SetExtension.of(RevisionOptions.newBuilder().setResumeAfter(1).build());

        try (Stream stream = open(client, Stream.list(target, Mode.STREAM, "/box/name"), resume)) {
            assertThat(stream.change()).containsExactly("/box/name=b");
            assertThat(stream.change()).containsExactly("/box/name=c");
            assertThat(stream.next().getSyncResponse()).isTrue();
            assertThat(commit(stream)).containsExactly(last);
        }
    }

    @Test
    void rangeOfTheHistoryEndsEachTransaction() {
        long start = client.update(target, "/box/name", "\"a\"").getTimestamp();
        String first = done();
        String second = name("b");
        Extension range = Extension.newBuilder()
                .setHistory(History.newBuilder()
                        .setRange(TimeRange.newBuilder().setStart(start).setEnd(Long.MAX_VALUE)))
                .build();

        try (Stream stream = open(client, Stream.list(target, Mode.STREAM, "/box/name"), range)) {
            assertThat(stream.untilSync()).isEmpty();
            assertThat(commit(stream)).containsExactly("/box/name=a", first);
            assertThat(commit(stream)).containsExactly("/box/name=b", second);
        }
    }

    @Test
    void samplesHaveNoBoundary() {
        SubscriptionList.Builder list = Stream.list(target, Mode.STREAM, "/box/name");
        list.getSubscriptionBuilder(0).setMode(SubscriptionMode.SAMPLE).setSuppressRedundant(true);
        try (Stream stream = open(client, list)) {
            stream.untilSync();

            name("a");
            assertThat(stream.change()).containsExactly("/box/name=a");
            name("b");
            assertThat(stream.change()).containsExactly("/box/name=b");
        }
    }

    @Test
    void refusesAnotherActionAndASecondExtension() {
        var done = ConfigSubscription.newBuilder().setSyncDone(ConfigSubscriptionSyncDone.getDefaultInstance());
        for (var wrong : List.of(done, ConfigSubscription.newBuilder())) {
            Status status = Stream.open(
                            client,
                            Stream.request(Stream.list(target, Mode.ONCE, "/box")).toBuilder()
                                    .addExtension(Extension.newBuilder().setConfigSubscription(wrong))
                                    .build())
                    .end();
            assertThat(status.getCode()).isEqualTo(Code.INVALID_ARGUMENT);
            assertThat(status.getDescription()).contains("needs the action start");
        }
        assertThat(open(client, Stream.list(target, Mode.ONCE, "/box"), Stream.CONFIG_ONLY)
                        .end()
                        .getDescription())
                .contains("more than once");
    }
}
