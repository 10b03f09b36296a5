package dev.trimtab.southbound.gnmi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.codec.GnmiPaths;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.vendor.DeviceProfile;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.YangSource;
import dev.trimtab.proto.gnmi.GetRequest;
import dev.trimtab.proto.gnmi.GetResponse;
import dev.trimtab.proto.gnmi.Notification;
import dev.trimtab.proto.gnmi.SetRequest;
import dev.trimtab.proto.gnmi.SetResponse;
import dev.trimtab.proto.gnmi.SubscribeRequest;
import dev.trimtab.proto.gnmi.SubscribeResponse;
import dev.trimtab.proto.gnmi.Subscription;
import dev.trimtab.proto.gnmi.SubscriptionMode;
import dev.trimtab.proto.gnmi.TypedValue;
import dev.trimtab.proto.gnmi.Update;
import dev.trimtab.proto.gnmi.gNMIGrpc;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Reading;
import dev.trimtab.southbound.backend.BackendChange;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.ReportListener;
import io.grpc.Attributes;
import io.grpc.Server;
import io.grpc.ServerTransportFilter;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A device as some are: it has no Get, does not list what a Set did, leaves subscriptions open, and wants an origin. */
class GnmiBackendTest {
    private static final Path PORT = Path.parse("/interfaces/interface[name=eth0]");

    private static final Reading MTU = new Reading(PORT.child("config").child("mtu"), new Value.Uint(9000));

    private final List<SetRequest> sets = new CopyOnWriteArrayList<>();
    private volatile boolean subscribes = true;
    private volatile boolean resets;
    private volatile List<Update> unreadable = List.of();
    private final List<SubscribeRequest> subscriptions = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private volatile Function<SetRequest, Status> judge = _ -> Status.OK;
    private final List<GetRequest> gets = new CopyOnWriteArrayList<>();

    /** How many paths of a Get it answers; 0 if it has no Get. It lacks those that name eth9. */
    private volatile int answeredPaths;

    private volatile @Nullable LoadedModel model;
    private Server device;
    private Backend backend;

    private final class Device extends gNMIGrpc.gNMIImplBase {
        @Override
        public void set(SetRequest request, StreamObserver<SetResponse> answer) {
            sets.add(request);
            if (resets) {
                answer.onCompleted(); // gRPC sends RST_STREAM for a call that ends without its answer
                return;
            }
            Status status = judge.apply(request);
            if (!status.isOk()) {
                answer.onError(status.asRuntimeException());
                return;
            }
            answer.onNext(SetResponse.getDefaultInstance());
            answer.onCompleted();
        }

        @Override
        public void get(GetRequest request, StreamObserver<GetResponse> answer) {
            gets.add(request);
            if (answeredPaths == 0 || request.toString().contains("eth9")) {
                answer.onError((answeredPaths == 0 ? Status.UNIMPLEMENTED : Status.NOT_FOUND).asRuntimeException());
                return;
            }
            var response = GetResponse.newBuilder();
            request.getPathList().stream()
                    .limit(answeredPaths)
                    .forEach(path -> response.addNotificationBuilder()
                            .addUpdateBuilder()
                            .setPath(path)
                            .setVal(TypedValue.newBuilder().setUintVal(9000)));
            answer.onNext(response.build());
            answer.onCompleted();
        }

        @Override
        public StreamObserver<SubscribeRequest> subscribe(StreamObserver<SubscribeResponse> answer) {
            return new StreamObserver<>() {
                @Override
                public void onNext(SubscribeRequest request) {
                    subscriptions.add(request);
                    if (!subscribes) {
                        answer.onError(Status.UNIMPLEMENTED.asRuntimeException());
                        return;
                    }
                    if (request.getSubscribe().getPrefix().getOrigin().isEmpty()) {
                        answer.onNext(SubscribeResponse.newBuilder()
                                .setSyncResponse(true)
                                .build());
                        return;
                    }
                    answer.onNext(SubscribeResponse.newBuilder()
                            .setUpdate(Notification.newBuilder()
                                    .setPrefix(GnmiPaths.encode(PORT, "openconfig"))
                                    .addAllUpdate(unreadable)
                                    .addUpdate(Update.newBuilder()
                                            .setPath(GnmiPaths.encode(Path.parse("/config/mtu")))
                                            .setVal(TypedValue.newBuilder().setUintVal(9000))))
                            .build());
                    answer.onNext(
                            SubscribeResponse.newBuilder().setSyncResponse(true).build());
                }

                @Override
                public void onError(Throwable t) {}

                @Override
                public void onCompleted() {}
            };
        }
    }

    @BeforeEach
    void connect() throws IOException {
        device = device(0);
        connect(ConnectionSettings.Telemetry.ALL);
    }

    private void connect(ConnectionSettings.Telemetry telemetry) {
        var settings = new ConnectionSettings(
                List.of("127.0.0.1"),
                device.getPort(),
                ConnectionSettings.Security.NONE,
                Duration.ofSeconds(10),
                Duration.ofSeconds(20),
                false,
                ConnectionSettings.Drift.DEFAULT,
                ConnectionSettings.Messages.UNBOUNDED,
                false,
                null,
                DeviceProfile.STANDARD,
                null,
                telemetry,
                null);
        backend = new GnmiConnector(
                        CredentialSource.NONE, Proxies.NONE, 1 << 20, NoAdapters.HOST, _ -> Optional.ofNullable(model))
                .connect(new TargetId("leaf"), settings, () -> {});
        await().until(() -> backend.session() > 0);
    }

    private Server device(int port) throws IOException {
        return NettyServerBuilder.forPort(port)
                .maxInboundMessageSize(100_000)
                .addService(new Device())
                .addTransportFilter(new ServerTransportFilter() {
                    @Override
                    public Attributes transportReady(Attributes attributes) {
                        connections.incrementAndGet();
                        return attributes;
                    }

                    @Override
                    public void transportTerminated(Attributes attributes) {
                        connections.decrementAndGet();
                    }
                })
                .build()
                .start();
    }

    @AfterEach
    void close() {
        backend.close();
        device.shutdownNow();
    }

    @Test
    void changeIsConfirmedThoughTheAnswerListsNothing() throws Exception {
        var update = new BackendChange.Update(PORT, "{}".getBytes(StandardCharsets.UTF_8));

        backend.set(new BackendChange(1, List.of(PORT.child("config")), List.of(), List.of(update)));

        assertThat(sets).singleElement().satisfies(set -> {
            assertThat(set.getDeleteCount()).isOne();
            assertThat(set.getUpdate(0).getPath()).isEqualTo(GnmiPaths.encode(PORT));
            assertThat(set.getReplaceCount()).isZero();
        });
    }

    private static BackendChange change(int bytes) {
        return new BackendChange(1, List.of(), List.of(), List.of(new BackendChange.Update(PORT, new byte[bytes])));
    }

    @Test
    void answerWithTheCodeUnknownIsARefusal() {
        judge = _ -> Status.UNKNOWN.withDescription("vlan 5000 is out of range");

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> backend.set(change(2)))
                .withMessage("vlan 5000 is out of range");
    }

    @Test
    void resetSetIsToldApartFromALostConnection() {
        var change = new BackendChange(1, List.of(PORT), List.of(), List.of());
        judge = _ -> Status.CANCELLED.withDescription("it is shutting down");
        assertThatThrownBy(() -> backend.set(change))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.isReset()).isFalse());

        resets = true;
        assertThatThrownBy(() -> backend.set(change))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.isReset() && e.isUnanswered()).isTrue())
                .hasMessageContaining("has reset the call");

        device.shutdownNow();
        await().until(() -> backend.session() == 0);
        assertThatThrownBy(() -> backend.set(change))
                .isInstanceOfSatisfying(
                        BackendUnavailableException.class,
                        e -> assertThat(e.isReset()).isFalse());
    }

    @ParameterizedTest
    @CsvSource({"INTERNAL, INTERNAL_ERROR, true", "CANCELLED, CANCEL, true", "UNAVAILABLE, REFUSED_STREAM, false"})
    void streamThatADeviceNeverBeganIsNoReset(Status.Code code, String error, boolean isReset) throws Exception {
        Status status = code.toStatus().withDescription("RST_STREAM closed stream. HTTP/2 error code: " + error);

        assertThat(GnmiStatuses.translated(status.asRuntimeException()).isReset())
                .isEqualTo(isReset);
    }

    @Test
    void setAboveTheMessageLimitIsRefusedAndABusyDeviceIsNot() {
        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> backend.set(change(200_000)))
                .withMessageContainingAll("more than the backend takes", "100000", "send-in-parts");

        judge = _ -> Status.RESOURCE_EXHAUSTED.withDescription("too many sessions");
        assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> backend.set(change(2)));
    }

    @Test
    void unimplementedForAnotherCauseLeavesMasterArbitrationOn() throws Exception {
        judge = _ -> Status.UNIMPLEMENTED.withDescription("this path is not supported");
        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(() -> backend.set(change(2)));
        sets.clear();
        judge = _ -> sets.size() == 1 ? Status.UNIMPLEMENTED : Status.OK; // a proxy, once

        backend.set(change(2));

        assertThat(backend.arbitrates()).isTrue();
        assertThat(sets).allMatch(set -> set.getExtension(0).hasMasterArbitration());
    }

    @Test
    void deviceWithoutMasterArbitrationGetsSetsWithoutTheTerm() throws Exception {
        judge = set -> set.getExtensionCount() > 0 ? Status.UNIMPLEMENTED : Status.OK;
        backend.set(change(2));
        sets.clear();

        backend.set(change(2));

        assertThat(backend.arbitrates()).isFalse();
        assertThat(sets).singleElement().matches(set -> set.getExtensionCount() == 0);
    }

    @ParameterizedTest
    @CsvSource({"2,eth1,2,1", "1,eth1,2,3", "2,eth9,1,3"})
    void severalPlacesTakeOneGetUnlessTheDeviceLeavesOneOut(int answered, String other, int found, int requests)
            throws Exception {
        answeredPaths = answered;

        List<Reading> readings =
                backend.read(List.of(MTU.path(), Path.parse("/interfaces/interface[name=" + other + "]/config/mtu")));

        assertThat(readings).hasSize(found).contains(MTU);
        assertThat(gets).hasSize(requests);
    }

    @Test
    void configurationIsReadWithASubscriptionWhereThereIsNoGet() throws Exception {
        assertThat(backend.read(PORT)).containsExactly(MTU);
    }

    @Test
    void whatTheDeviceReportsIsFollowedUntilTheConnectionEndsAndInTheNextOne() throws IOException {
        int port = device.getPort();
        Listener first = follow();
        await().untilAsserted(() -> assertThat(first.told).containsExactly(MTU));
        device.shutdownNow();
        await().until(() -> first.end.isDone() && backend.session() == 0);
        assertThat(follow().end.join()).isFalse();

        device = device(port);
        await().until(() -> backend.session() > 0);

        Listener next = follow();
        await().untilAsserted(() -> assertThat(next.told).containsExactly(MTU));
    }

    @Test
    void updateThatCannotBeReadDoesNotCostTheOthersOfItsNotification() {
        unreadable = List.of(Update.newBuilder()
                .setPath(GnmiPaths.encode(Path.parse("/state")))
                .build());

        Listener listener = follow();

        await().untilAsserted(() -> assertThat(listener.told).containsExactly(MTU));
    }

    @Test
    void deviceWithoutSubscriptionsIsKnownToReportNothing() {
        subscribes = false;

        assertThat(follow().end.join()).isTrue();
        await().until(() -> connections.get() == 1);
    }

    @Test
    void connectionNamesThePathsAndTheInterval() {
        backend.close();
        connect(new ConnectionSettings.Telemetry(true, List.of(new RulePattern(PORT)), Duration.ofSeconds(30)));

        Listener listener = follow();

        await().untilAsserted(() -> assertThat(listener.told).containsExactly(MTU));
        assertThat(subscriptions.getLast().getSubscribe().getSubscriptionList())
                .containsExactly(Subscription.newBuilder()
                        .setPath(GnmiPaths.encode(PORT))
                        .setMode(SubscriptionMode.SAMPLE)
                        .setSampleInterval(30_000_000_000L)
                        .build());
    }

    private Listener follow() {
        var listener = new Listener();
        backend.follow(Path.ROOT, listener);
        return listener;
    }

    private static final class Listener implements ReportListener {
        final List<Reading> told = new CopyOnWriteArrayList<>();
        final CompletableFuture<Boolean> end = new CompletableFuture<>();

        @Override
        public void told(List<Path> gone, List<Reading> news) {
            told.addAll(news);
        }

        @Override
        public void ended(boolean refused) {
            end.complete(refused);
        }
    }

    @Test
    void deviceThatTellsNothingRefusesToBeRead() {
        subscribes = false;

        assertThatExceptionOfType(BackendRefusedException.class).isThrownBy(() -> backend.read(PORT));
    }

    private static BackendChange update(String path, String json) {
        return new BackendChange(
                1,
                List.of(),
                List.of(),
                List.of(new BackendChange.Update(Path.parse(path), json.getBytes(StandardCharsets.UTF_8))));
    }

    private void useModelOfLamps() {
        model = LoadedModel.load(new ModelDescription(
                new ModelId("lamp", "1.0.0"),
                "Lamp",
                List.of(new YangSource(
                        "lamp.yang",
                        "module lamp { namespace urn:l; prefix l; list lamp { key id; leaf id { type string; } leaf watts { type uint64; } } }",
                        true))));
    }

    private void assertOutages(int count, BackendChange change) {
        for (int i = 0; i < count; i++) {
            assertThatExceptionOfType(BackendUnavailableException.class).isThrownBy(() -> backend.set(change));
        }
    }

    @Test
    void thirdInternalForTheSameSetIsARefusal() {
        useModelOfLamps();
        judge = _ -> Status.INTERNAL.withDescription("it breaks");
        assertOutages(2, update("/lamp[id=a]/watts", "\"1\""));
        assertOutages(2, update("/lamp[id=a]/watts", "\"2\""));

        assertThatExceptionOfType(BackendRefusedException.class)
                .isThrownBy(() -> backend.set(update("/lamp[id=a]/watts", "\"1\"")))
                .withMessageContaining("it breaks");
        assertThat(backend.learnedSettings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "UNAVAILABLE, away",
        "RESOURCE_EXHAUSTED, slow down",
        "DEADLINE_EXCEEDED, late",
        "INTERNAL, unexpected EOS"
    })
    void outageStaysAnOutageAndChangesNoRequest(Status.Code code, String text) {
        useModelOfLamps();
        judge = _ -> code.toStatus().withDescription(text);

        assertOutages(5, update("/lamp[id=a]/watts", "\"1\""));

        assertThat(sets).hasSize(5).containsOnly(sets.getFirst());
    }

    @Test
    void deviceThatRecoversFromInternalKeepsItsRequests() throws Exception {
        useModelOfLamps();
        BackendChange change = update("/lamp[id=a]/watts", "\"1\"");
        for (int round = 0; round < 2; round++) {
            judge = _ -> Status.INTERNAL;
            assertOutages(2, change);
            judge = _ -> Status.OK;
            backend.set(change);
        }

        assertThat(sets).hasSize(6).containsOnly(sets.getFirst());
    }

    @Test
    void leafBecomesAScalarAfterTheDeviceHasFailedItsJson() throws Exception {
        useModelOfLamps();
        judge = set -> set.getUpdate(0).getVal().hasUintVal() ? Status.OK : Status.INTERNAL;
        assertOutages(2, update("/lamp[id=a]/watts", "\"1\""));
        backend.set(update("/lamp[id=a]/watts", "\"1\""));
        sets.clear();

        backend.set(update("/lamp[id=a]/watts", "\"2\""));

        assertThat(sets)
                .singleElement()
                .satisfies(set ->
                        assertThat(set.getUpdate(0).getVal().getUintVal()).isEqualTo(2));
        assertThat(backend.learnedSettings()).isEqualTo(Map.of("scalar-leaves", "true"));
    }

    @Test
    void rootIsSplitAfterTheDeviceHasFailedItsUpdate() throws Exception {
        useModelOfLamps();
        judge = set -> set.getUpdate(0).getPath().getElemCount() == 0 ? Status.UNIMPLEMENTED : Status.OK;

        backend.set(update("/", "{\"lamp:lamp\": [{\"id\": \"a\"}, {\"id\": \"b\"}]}"));

        assertThat(sets.getLast().getUpdateCount()).isEqualTo(2);
        assertThat(backend.learnedSettings()).isEqualTo(Map.of("split-root", "true"));
        assertThat(backend.arbitrates()).isTrue();
    }
}
