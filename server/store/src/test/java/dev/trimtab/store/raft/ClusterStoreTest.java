package dev.trimtab.store.raft;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.log.ArchiveLog.Series;
import dev.trimtab.core.log.ConfigStoreContract;
import dev.trimtab.core.log.Erasure;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.core.log.history.SecretEraser;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.ModelId;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.node.TestPorts;
import dev.trimtab.store.tls.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contract of every store, on the leader of a cluster; and what only a cluster's store does. */
@Tag("rare")
class ClusterStoreTest implements ConfigStoreContract {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    private static Path certificates;

    private static ClusterSettings.@Nullable Certificates tls;

    @TempDir
    private Path folder;

    private final NodeAddress address = new NodeAddress("127.0.0.1", TestPorts.free());
    private @Nullable Running running;
    private int versionKnown = ClusterSettings.PREVIOUS_VERSION - 1;

    private record Running(MemberFolder data, RaftMember member, MemberStore leading) {}

    @BeforeAll
    static void makeCertificate() throws Exception {
        var made = TestCertificate.make(certificates, "cluster");
        tls = new ClusterSettings.Certificates(made.certificate(), made.key(), made.certificate());
    }

    @BeforeEach
    void open() throws IOException {
        var cluster = new ClusterSettings(
                address,
                "127.0.0.1",
                "n",
                requireNonNull(tls),
                List.of(),
                Duration.ofMillis(500), // a leader steps down after a pause of twice that
                1 << 20,
                versionKnown);
        var smallFiles = new RaftSettings.Bounds(16 * 1024, 64 * 1024, 1024 * 1024, 8);
        MemberFolder data = MemberFolder.open(
                cluster, TestSettings.singleNode(folder, TestKey.KEY).withBounds(smallFiles));
        try {
            Membership membership =
                    data.membership().isPresent() ? data.membership().get() : data.createCluster();
            RaftMember member = data.start(membership, new ClusterTls(cluster.tls()));
            await().atMost(PATIENCE)
                    .pollInterval(Duration.ofMillis(10))
                    .until(() -> member.termLed().isPresent());
            MemberStore leading = member.openStore().orElseThrow();
            leading.lead(member.termLed().orElseThrow());
            running = new Running(data, member, leading);
        } catch (IOException e) {
            data.close();
            throw e;
        }
    }

    @AfterEach
    void close() {
        if (running != null) {
            store().close();
            running.member().close();
            running.data().close();
            running = null;
        }
    }

    @Override
    public RaftConfigStore store() {
        return requireNonNull(running).leading().store();
    }

    @Override
    public void prepareToDelete() {
        store().compact().orTimeout(60, TimeUnit.SECONDS).join();
    }

    @Test
    void upgradedLeaderWritesNoOlderVersionThanThatOfThePreviousRelease() throws IOException {
        close();
        versionKnown = ClusterSettings.VERSION;
        open();

        store().erase(
                        new SecretEraser(new Erasure(LEAF_1, new ModelId("safe", "1.0.0"), List.of(), Map.of(), 0)),
                        List.of());

        assertThat(requireNonNull(running).member().version()).isEqualTo(ClusterSettings.PREVIOUS_VERSION);
    }

    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked") // the contract's test, once the cluster can pass it
    public void archiveHasEntriesOfAnySizeByTargetAndMakesNoTransaction() {
        assertThatThrownBy(() -> store().archive().append(Series.versions(LEAF_1), new byte[1]))
                .hasMessageContaining("when all nodes of the cluster are upgraded");
        close();
        versionKnown = 7;
        assertThatCode(this::open).doesNotThrowAnyException();
        requireNonNull(running).leading().raiseVersion(7);

        ConfigStoreContract.super.archiveHasEntriesOfAnySizeByTargetAndMakesNoTransaction();

        prepareToDelete();
        store().archive().append(Series.versions(LEAF_2), new byte[] {4});
        close();
        assertThatCode(this::open).doesNotThrowAnyException();
        assertThat(store().archive().before(Series.versions(LEAF_2), Long.MAX_VALUE, 9))
                .extracting(entry -> entry.payload().length)
                .containsExactly(1, 100_000);
        assertThat(store().archive().before(Series.texts(LEAF_1), Long.MAX_VALUE, 9))
                .hasSize(2);
    }

    @Test
    void entryOfAnotherTermIsFenced() throws Exception {
        RaftMember member = requireNonNull(running).member();
        var commit = new StoreOperation.Commit(
                StoreOperation.encodeBatch(List.of(ConfigStoreContract.append(LEAF_1, 0, "late"))));
        byte[] operation = store().keyring().encrypt("log", commit.encode());

        member.submit(new ClusterEntry(1, member.term() - 1, operation).encode())
                .get();
        assertThat(store().lastIndex()).isZero();

        member.submit(new ClusterEntry(1, member.term(), operation).encode()).get();
        assertThat(store().lastIndex()).isOne();
    }

    @Test
    void servicesThatHaveResignedWriteAndConfirmNothing() {
        store().confirmLeadership();

        requireNonNull(running).leading().resign();

        for (Runnable call : List.<Runnable>of(store()::confirmLeadership, () -> store().acquire("lease", "me"))) {
            assertThatExceptionOfType(FailureException.class)
                    .isThrownBy(call::run)
                    .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Unavailable.class));
        }
    }

    @Test
    void tornLastEntryIsCutOffAndDamageBeforeItStopsTheStart() throws IOException {
        for (int i = 0; i < 3; i++) {
            store().commit(List.of(ConfigStoreContract.append(LEAF_1, i, "v" + i)));
        }
        close();
        byte[] whole = Files.readAllBytes(openSegment());
        byte[] torn = Arrays.copyOf(whole, whole.length + 4096);
        Arrays.fill(torn, whole.length - 20, whole.length, (byte) 0);
        byte[] damaged = whole.clone();
        damaged[whole.length / 2] ^= 1;

        Files.write(openSegment(), damaged);
        assertThatThrownBy(this::open).hasMessageContaining("is damaged at byte");

        Files.write(openSegment(), torn);
        open();
        assertThat(store().lastIndex()).isEqualTo(2);
    }

    @Test
    void logThatEndsBeforeTheSnapshotIsDropped() throws IOException {
        store().commit(List.of(ConfigStoreContract.append(LEAF_1, 0, "v0")));
        Path early = openSegment();
        byte[] shorter = Files.readAllBytes(early);
        store().commit(List.of(ConfigStoreContract.append(LEAF_1, 1, "v1")));
        prepareToDelete();
        close();
        Files.write(early, shorter);

        open();
        store().commit(List.of(ConfigStoreContract.append(LEAF_1, 2, "v2")));
        close();
        open();

        assertThat(store().read(1, 10)).hasSize(3);
    }

    private Path openSegment() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_inprogress"))
                    .findFirst()
                    .orElseThrow();
        }
    }
}
