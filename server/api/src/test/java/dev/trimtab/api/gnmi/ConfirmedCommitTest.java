package dev.trimtab.api.gnmi;

import static dev.trimtab.api.gnmi.GnmiClient.json;
import static dev.trimtab.api.gnmi.GnmiClient.path;
import static dev.trimtab.api.gnmi.GnmiClient.setRequest;
import static dev.trimtab.api.gnmi.Refusals.refused;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.google.rpc.ErrorInfo;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.transaction.PendingCommit;
import dev.trimtab.model.TargetId;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SubscriptionList.Mode;
import dev.trimtab.proto.gnmi.ext.Commit;
import dev.trimtab.proto.gnmi.ext.CommitCancel;
import dev.trimtab.proto.gnmi.ext.CommitConfirm;
import dev.trimtab.proto.gnmi.ext.CommitRequest;
import dev.trimtab.proto.gnmi.ext.CommitSetRollbackDuration;
import dev.trimtab.proto.gnmi.ext.Extension;
import io.grpc.Status.Code;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class ConfirmedCommitTest extends GnmiTest {
    private static final Principal ADMIN = new Principal("admin", Set.of(), "test");

    private static Commit.Builder begin(String id, long millis) {
        return Commit.newBuilder()
                .setId(id)
                .setCommit(CommitRequest.newBuilder().setRollbackDuration(millis(millis)));
    }

    private static Commit.Builder begin(String id) {
        return Commit.newBuilder().setId(id).setCommit(CommitRequest.getDefaultInstance());
    }

    private static Commit.Builder confirm(String id) {
        return Commit.newBuilder().setId(id).setConfirm(CommitConfirm.getDefaultInstance());
    }

    private static Commit.Builder cancel(String id) {
        return Commit.newBuilder().setId(id).setCancel(CommitCancel.getDefaultInstance());
    }

    private static Commit.Builder extend(String id, long millis) {
        return Commit.newBuilder()
                .setId(id)
                .setSetRollbackDuration(CommitSetRollbackDuration.newBuilder().setRollbackDuration(millis(millis)));
    }

    private static com.google.protobuf.Duration millis(long millis) {
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(millis / 1000)
                .setNanos((int) (millis % 1000) * 1_000_000)
                .build();
    }

    private static SetRequest with(SetRequest.Builder request, Commit.Builder commit) {
        return request.addExtension(Extension.newBuilder().setCommit(commit)).build();
    }

    private void name(String name, Commit.Builder commit) {
        client.set(with(setRequest(target).addUpdate(json("/box/name", "\"" + name + "\"")), commit));
    }

    private void send(Commit.Builder commit) {
        client.set(with(setRequest(target), commit));
    }

    private Optional<PendingCommit> pending() {
        return fixture.transactions.confirmedCommits().all(ADMIN).stream()
                .filter(commit -> commit.targets().contains(new TargetId(target)))
                .findFirst();
    }

    @Test
    @DisplayName(
            "CC-2, CC-13: the change is there at once, and at the deadline all is exactly as before, for subscribers too")
    void undoesAtTheDeadline() {
        client.update(target, "/box", "{\"name\":\"old\",\"tag\":[\"b\",\"a\"],\"radius\":3}");
        client.update(target, "/shelf", "{\"step\":[{\"n\":3},{\"n\":1},{\"n\":2}]}");
        String before = client.config(target);
        try (Stream stream = Stream.open(client, Stream.request(Stream.list(target, Mode.STREAM, "/box/name")))) {
            stream.untilSync();
            client.set(with(
                    setRequest(target)
                            .addDelete(path("/shelf/step[n=3]"))
                            .addReplace(json("/box", "{\"name\":\"new\",\"side\":2}")),
                    begin("c")));
            assertThat(client.read(target, "/box/name")).isEqualTo("\"new\"");
            assertThat(pending().orElseThrow().deadline())
                    .isBetween(Instant.now().plusSeconds(500), Instant.now().plusSeconds(600));

            send(extend("c", 1));

            assertThat(stream.change()).containsExactly("/box/name=new");
            assertThat(stream.change()).containsExactly("/box/name=old");
        }
        assertThat(client.config(target)).isEqualTo(before);
        client.update(target, "/box/name", "\"free\"");
    }

    @Test
    @DisplayName("CC-3, CC-4: a pending commit locks its own target, and no other")
    void locksItsTarget() {
        name("new", begin("c"));

        refused(Code.FAILED_PRECONDITION, client, target, () -> name("other", begin("d")));
        assertThat(refused(Code.FAILED_PRECONDITION, client, target, () -> client.update(target, "/box/size", "5")))
                .contains("commit 'c' of admin");
        refused(Code.FAILED_PRECONDITION, () -> client.update(target, "/box/name", "\"new\""));
        refused(Code.FAILED_PRECONDITION, () -> client.set(setRequest(target).build()));
        refused(Code.FAILED_PRECONDITION, () -> client.delete("system", "/system/targets/target[name=" + target + "]"));
        client.update(client.target(), "/box/size", "5");
        assertThat(pending().orElseThrow().id()).isEqualTo("c");
    }

    @Test
    void lockIsNamedForPrograms() throws Exception {
        name("new", begin("c"));

        var status = StatusProto.fromThrowable(catchThrowable(() -> client.update(target, "/box/size", "5")));

        ErrorInfo info = requireNonNull(status).getDetails(0).unpack(ErrorInfo.class);
        assertThat(info.getReason()).isEqualTo("BLOCKED");
        assertThat(info.getMetadataMap()).containsEntry("check", "lock");
    }

    @Test
    @DisplayName("CC-5: confirm keeps the change and unlocks the target")
    void confirms() {
        refused(Code.FAILED_PRECONDITION, () -> send(confirm("c")));
        name("new", begin("c"));
        refused(Code.INVALID_ARGUMENT, () -> send(confirm("d")));

        send(confirm("c"));

        assertThat(pending()).isEmpty();
        assertThat(client.read(target, "/box/name")).isEqualTo("\"new\"");
        client.update(target, "/box/size", "5");
    }

    @Test
    @DisplayName("CC-6: cancel undoes at once")
    void cancels() {
        String before = client.config(target);
        refused(Code.FAILED_PRECONDITION, () -> send(cancel("c")));
        name("new", begin("c"));
        refused(Code.INVALID_ARGUMENT, () -> send(cancel("d")));

        send(cancel("c"));

        assertThat(client.config(target)).isEqualTo(before);
        assertThat(pending()).isEmpty();
    }

    @Test
    @DisplayName("CC-7: a new duration counts from now")
    void setsTheDeadlineAnew() {
        refused(Code.FAILED_PRECONDITION, () -> send(extend("c", 1000)));
        name("new", begin("c", 7_200_000));
        refused(Code.INVALID_ARGUMENT, () -> send(extend("d", 1000)));
        refused(Code.INVALID_ARGUMENT, () -> send(extend("c", 0)));

        send(extend("c", 3_600_000));

        assertThat(pending().orElseThrow().deadline())
                .isBetween(Instant.now().plusSeconds(3500), Instant.now().plusSeconds(3600));
    }

    @Test
    @DisplayName("CC-8: a commit cannot be amended")
    void refusesOperationsWithDecisions() {
        name("new", begin("c"));
        for (Commit.Builder decision : List.of(confirm("c"), cancel("c"), extend("c", 1000))) {
            refused(Code.INVALID_ARGUMENT, client, target, () -> name("other", decision));
        }
        assertThat(pending()).isPresent();
    }

    @Test
    @DisplayName("CC-9, CC-12: a commit that fails, or has no proper duration, leaves nothing pending")
    void failedCommitLeavesNothing() {
        refused(Code.INVALID_ARGUMENT, client, target, () -> name("x".repeat(21), begin("c")));
        for (long millis : new long[] {-1000, 86_401_000, Long.MAX_VALUE}) {
            refused(Code.INVALID_ARGUMENT, client, target, () -> name("new", begin("c", millis)));
        }
        refused(Code.INVALID_ARGUMENT, () -> send(begin("c")));
        assertThat(pending()).isEmpty();
    }

    @Test
    void durationOfZeroIsTheDefault() {
        name("new", begin("c", 0));

        assertThat(pending().orElseThrow().deadline()).isAfter(Instant.now().plusSeconds(500));
    }

    @Test
    void commitThatChangesNothingCanBeConfirmedOrExpire() {
        client.update(target, "/box/name", "\"same\"");
        name("same", begin("c"));
        send(confirm("c"));

        name("same", begin("d", 1));

        await().until(() -> pending().isEmpty());
        assertThat(client.read(target, "/box/name")).isEqualTo("\"same\"");
    }

    @Test
    void othersDecideOnlyWithTheRightToMakeTheChange() {
        client.update(target, "/box/size", "5");
        name("new", begin("c"));
        try (GnmiClient reader = fixture.client(GnmiFixture.READER);
                GnmiClient partial = fixture.client(GnmiFixture.PARTIAL);
                GnmiClient nobody = fixture.client(GnmiFixture.NOBODY)) {
            refused(Code.PERMISSION_DENIED, () -> reader.set(with(setRequest(target), cancel("c"))));
            refused(Code.PERMISSION_DENIED, () -> partial.set(with(setRequest(target), confirm("c"))));
            assertThat(refused(Code.FAILED_PRECONDITION, () -> nobody.set(with(setRequest(target), confirm("c")))))
                    .contains("no commit");
            send(confirm("c"));

            client.set(with(setRequest(target).addUpdate(json("/box/size", "6")), begin("d")));
            partial.set(with(setRequest(target), confirm("d")));
        }
        assertThat(pending()).isEmpty();
    }

    @Test
    void targetThatAPendingCommitAddsIsLockedAndGoesWithIt() {
        client.set(with(
                setRequest("system")
                        .addUpdate(json(
                                "/system/targets/target[name=trial]", "{\"model\":\"demo\",\"version\":\"1.0.0\"}")),
                begin("c")));
        refused(Code.FAILED_PRECONDITION, () -> client.update("trial", "/box/size", "5"));
        client.update(target, "/box/size", "5");

        client.set(with(setRequest("system"), cancel("c")));

        refused(Code.NOT_FOUND, () -> client.config("trial"));
    }

    @Test
    void noWriterGetsInBetweenACommitAndItsUndo() throws Exception {
        var done = new AtomicBoolean();
        var counter = new AtomicInteger();
        try (var writers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 4; i++) {
                writers.execute(() -> {
                    while (!done.get()) {
                        try {
                            client.update(target, "/box/name", "\"w" + counter.incrementAndGet() + "\"");
                        } catch (StatusRuntimeException _) {
                            // The target is locked just now.
                        }
                    }
                });
            }
            try {
                for (int i = 0; i < 30; i++) {
                    name("trial", begin("c"));
                    assertThat(client.read(target, "/box/name")).isEqualTo("\"trial\"");
                    send(cancel("c"));
                }
            } finally {
                done.set(true);
            }
        }
    }
}
