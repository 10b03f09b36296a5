package dev.trimtab.store.raft;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.trimtab.core.log.encryption.TestKey;
import dev.trimtab.store.node.ClusterSettings;
import dev.trimtab.store.node.ClusterTls;
import dev.trimtab.store.node.NodeAddress;
import dev.trimtab.store.node.TestPorts;
import dev.trimtab.store.tls.TestCertificate;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Three members without services, in the states that Ratis does not leave by itself. */
@Tag("rare")
class RaftMemberTest {
    private final List<Node> nodes = new ArrayList<>();

    @TempDir
    private Path folder;

    private final class Node {
        private final ClusterSettings settings;
        private final MemberFolder data;
        private volatile @Nullable RaftMember running;

        Node(String name, ClusterSettings.Certificates tls) {
            var address = new NodeAddress("127.0.0.1", TestPorts.free());
            settings = new ClusterSettings(
                    address, "127.0.0.1", name, tls, List.of(), Duration.ofMillis(750), 16 << 10, 1);
            data = MemberFolder.open(settings, TestSettings.singleNode(folder.resolve(name), TestKey.KEY));
        }

        RaftMember member() {
            return requireNonNull(running);
        }

        void start() throws IOException {
            running = data.start(data.membership().orElseThrow(), new ClusterTls(settings.tls()));
        }

        void stop() {
            if (running != null) {
                member().close();
                running = null;
            }
        }
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(90)).pollInterval(Duration.ofMillis(20));
    }

    @BeforeEach
    void createCluster() throws Exception {
        var made = TestCertificate.make(folder, "cluster");
        var tls = new ClusterSettings.Certificates(made.certificate(), made.key(), made.certificate());
        Stream.of("a", "b", "c").forEach(name -> nodes.add(new Node(name, tls)));
        Node first = nodes.getFirst();
        Membership founder = first.data.createCluster();
        first.start();
        leader();
        first.data.deleteSeed(founder);
        for (Node node : nodes.subList(1, 3)) {
            Membership joining = node.data.join(founder.cluster());
            node.start();
            var added = new RaftMember.Peer(joining.name(), joining.address());
            patiently().ignoreException(IOException.class).until(() -> {
                RaftMember leader = leader().member();
                List<RaftMember.Peer> before = leader.peers();
                leader.changePeers(
                        before,
                        Stream.concat(before.stream(), Stream.of(added))
                                .distinct()
                                .toList());
                return node.member().isUpToDate();
            });
            node.data.markAdded(joining);
        }
    }

    @AfterEach
    void close() {
        CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
        for (Node node : nodes) {
            node.stop();
            node.data.close();
        }
    }

    private Node leader() {
        return patiently()
                .until(
                        () -> nodes.stream()
                                .filter(node -> node.running != null
                                        && node.member().termLed().isPresent())
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private List<Node> others(Node node) {
        return nodes.stream().filter(other -> !other.equals(node)).toList();
    }

    @Test
    void leaderHeedsAHigherTermAfterSendingHasFailedOnce() throws Exception {
        Node follower = others(leader()).getFirst();
        String name = follower.member().name();
        var hasFailed = new AtomicBoolean();
        CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (_, _, arguments) -> {
            if (arguments[0] instanceof AppendEntriesRequestProto request
                    && request.getServerRequest().getReplyId().toStringUtf8().equals(name)
                    && !hasFailed.getAndSet(true)) {
                throw new IllegalStateException("sending fails once");
            }
            return true;
        });
        patiently().untilTrue(hasFailed);
        follower.stop();
        try (Stream<Path> files = Files.walk(folder.resolve(follower.settings.name()))) {
            Files.write(
                    files.filter(file -> file.endsWith("raft-meta")).findFirst().orElseThrow(), new byte[0]);
        }

        follower.start();

        patiently().until(follower.member()::isUpToDate);
    }

    @Test
    void leaderStepsDownWhileItsLockIsHeld() throws Exception {
        Node leader = leader();
        Field division = RaftMember.class.getDeclaredField("division");
        division.setAccessible(true);

        synchronized (division.get(leader.member())) {
            var _ = CompletableFuture.runAsync(leader.member()::stepDown, Thread::startVirtualThread);

            patiently()
                    .until(() -> others(leader).stream()
                            .anyMatch(other -> other.member().termLed().isPresent()));
            patiently().until(() -> !leader.member().isElected());
        }
    }

    /** Ratis logs this line while it has removed the configuration and not yet added it again. */
    @Test
    void memberKnowsItsPeersWhileASnapshotReplacesItsConfiguration() throws Exception {
        Node follower = others(leader()).getFirst();
        compactAll();
        follower.stop();
        compactAll();
        var peers = new CompletableFuture<List<RaftMember.Peer>>();
        var listener = new AppenderBase<ILoggingEvent>() {
            @Override
            protected void append(ILoggingEvent event) {
                if (event.getMessage().contains("set new configuration")) {
                    patiently().until(() -> follower.running != null);
                    peers.complete(follower.member().peers());
                }
            }
        };
        var logger = (Logger) LoggerFactory.getLogger("org.apache.ratis.server.impl.SnapshotInstallationHandler");
        listener.start();
        logger.addAppender(listener);
        logger.setLevel(Level.INFO);
        try {
            follower.start();

            patiently().until(peers::isDone);
            assertThat(peers.get()).hasSize(3);
            patiently().until(follower.member()::isUpToDate);
        } finally {
            logger.setLevel(null);
            logger.detachAppender(listener);
        }
    }

    /** Each member that runs then has none of its earlier entries. */
    private void compactAll() {
        patiently().ignoreExceptions().until(() -> {
            RaftMember leader = leader().member();
            byte[] fenced = new ClusterEntry(1, 0, new byte[1024]).encode();
            for (int i = 0; i < 40; i++) {
                assertThat(leader.submit(fenced).get().isSuccess()).isTrue();
            }
            long applied = leader.appliedIndex();
            for (Node node : nodes) {
                if (node.running != null) {
                    patiently().until(() -> node.member().appliedIndex() >= applied);
                    node.member().compact().get();
                }
            }
            return true;
        });
    }
}
