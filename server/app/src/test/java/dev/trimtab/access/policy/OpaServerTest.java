package dev.trimtab.access.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.access.policy.AccessRules.Binding;
import dev.trimtab.access.policy.AccessRules.Permission;
import dev.trimtab.app.start.ServerConfig;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.store.tls.TestCertificate;
import dev.trimtab.testing.Needs;
import dev.trimtab.testing.Seed;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real Open Policy Agent server beside the engine in the process. */
@Needs("opa")
class OpaServerTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final List<String> ROLES =
            List.of("administrator", "enterprise-administrator", "operator", "reader", "auditor", "planner", "absent");
    private static final List<String> TARGETS = List.of("acme", "umbrella", "system");
    private static final List<String> PLACES =
            List.of("/", "/site", "/site[site-id=berlin]", "/site/sim-card/imsi", "/template");

    private static Process opa;
    private static URI url;

    @BeforeAll
    static void start() throws IOException {
        String program = OpaProgram.PROGRAM.toString();
        int port;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        url = URI.create("http://127.0.0.1:" + port);
        opa = new ProcessBuilder(
                        program,
                        "run",
                        "--server",
                        "--addr=127.0.0.1:" + port,
                        "--log-level=error",
                        OpaProgram.POLICY.toString(),
                        OpaProgram.DATA.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        var server = new OpaServer(new OpaSettings(url, TIMEOUT, TIMEOUT));
        String question = PolicyQuestion.of(
                AccessRules.NONE, new Principal("x", Set.of(), "test"), Action.READ, new TargetId("acme"));
        await().atMost(Duration.ofSeconds(30)).ignoreExceptions().until(() -> server.decide(question) != null);
    }

    @AfterAll
    static void stop() {
        if (opa != null) {
            opa.destroy();
        }
    }

    @Test
    void bothEnginesDecideThousandsOfQuestionsAlike() {
        long seed = Seed.VALUE;
        var random = new Random(seed);
        var server = new OpaServer(new OpaSettings(url, TIMEOUT, TIMEOUT));
        WasmEngine process = WasmEngine.bundled();
        int granted = 0;
        for (int i = 0; i < 3_000; i++) {
            String question = question(random);
            PolicyDecision decision = process.decide(question);
            assertThat(server.decide(question).grants())
                    .as("seed %d, question %d: %s", seed, i, question)
                    .containsExactlyInAnyOrderElementsOf(decision.grants());
            granted += decision.grants().isEmpty() ? 0 : 1;
        }

        assertThat(granted).as("questions with grants").isBetween(300, 2_900);
    }

    private static String question(Random random) {
        Map<String, List<Permission>> roles = Map.of("planner", List.of(permission(random), permission(random)));
        Map<Binding, List<String>> users = new LinkedHashMap<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            users.put(new Binding("b" + i, pick(random, ROLES), targets(random)), List.of("olga"));
        }
        Set<String> groups = new HashSet<>();
        for (int i = random.nextInt(3); i > 0; i--) {
            groups.add(pick(random, ROLES) + (random.nextBoolean() ? "" : "@" + pick(random, TARGETS)));
        }
        if (random.nextInt(4) == 0) {
            groups.add("subscriber-data");
        }
        Action[] actions = Action.values();
        return PolicyQuestion.of(
                new AccessRules(roles, AccessRules.by(users), Map.of(), Map.of()),
                new Principal("olga", groups, "test"),
                actions[random.nextInt(actions.length)],
                new TargetId(pick(random, TARGETS)));
    }

    private static Permission permission(Random random) {
        List<String> actions = new ArrayList<>(List.of("read", "write", "subscribe", "audit"));
        actions.remove(random.nextInt(actions.size()));
        return new Permission(
                actions,
                List.of(pick(random, PLACES), pick(random, PLACES)),
                List.of(pick(random, PLACES)),
                targets(random));
    }

    private static Optional<Set<String>> targets(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> Optional.empty();
            case 1 -> Optional.of(Set.of(pick(random, TARGETS)));
            default -> Optional.of(Set.of());
        };
    }

    private static String pick(Random random, List<String> values) {
        return values.get(random.nextInt(values.size()));
    }

    @Test
    void serverThatCannotBeAskedIsUnavailableAndThatIsSaidAtOnceAfterAWhile() throws IOException {
        try (var silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            var settings = new OpaSettings(
                    URI.create("http://127.0.0.1:" + silent.getLocalPort()), Duration.ofMillis(100), TIMEOUT);
            PolicyAuthorizer policy = PolicyAuthorizer.at(settings, new Targets(new ChangeFeed(16)));

            for (int i = 0; i < 5; i++) {
                assertUnavailable(policy);
            }
            long began = System.nanoTime();
            for (int i = 0; i < 100; i++) {
                assertUnavailable(policy);
            }
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .as("a hundred timeouts would take 10 s")
                    .isLessThan(Duration.ofSeconds(5));
        }
    }

    private static void assertUnavailable(PolicyAuthorizer policy) {
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> policy.decide(
                        new Principal("root", Set.of("administrator"), "test"), Action.READ, new TargetId("acme")))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Unavailable.class));
    }

    @Test
    void serverThatAsksForATokenAndACertificateGetsThem(@TempDir Path folder) throws Exception {
        var own = TestCertificate.make(folder, "opa");
        var client = TestCertificate.make(folder, "trimtab");
        Path token = Files.writeString(folder.resolve("token"), "open-sesame\n");
        Path guard = Files.writeString(folder.resolve("guard.rego"), """
                package system.authz

                default allow := false

                allow if input.identity == "open-sesame"
                """);
        String trust = "--tls-ca-cert-file=" + client.certificate();
        Map<String, String> settings = Map.of(
                "opa-token", token.toString(),
                "opa-authorities", own.certificate().toString(),
                "opa-certificate", client.certificate().toString(),
                "opa-key", client.key().toString());
        List<String> tls =
                List.of("--tls-cert-file=" + own.certificate(), "--tls-private-key-file=" + own.key(), trust);

        try (var byToken = new Guarded(tls, "--authentication=token", "--authorization=basic", guard.toString())) {
            byToken.awaitDecision(settings);
            assertUnavailable(byToken.policy(settings, "opa-token"));
            assertUnavailable(byToken.policy(settings, "opa-authorities"));
            PolicyAuthorizer started = byToken.policy(settings);
            Files.writeString(token, "another");
            assertUnavailable(started);
        }
        try (var byCertificate = new Guarded(tls, "--authentication=tls")) {
            byCertificate.awaitDecision(settings);
            assertUnavailable(byCertificate.policy(settings, "opa-certificate", "opa-key"));
        }
    }

    @Test
    void credentialsThatWouldNotBeUsedStopTheStart(@TempDir Path folder) throws IOException {
        String file = Files.writeString(folder.resolve("file"), "two words").toString();

        assertThatThrownBy(() -> ServerConfig.parse(Map.of("opa-token", file)))
                .hasMessageContaining("opa-url is missing");
        assertThatThrownBy(() -> ServerConfig.parse(Map.of("opa-url", url.toString(), "opa-token", file)))
                .hasMessageContaining("does not hold one token");
        assertThatThrownBy(() -> ServerConfig.parse(Map.of("opa-url", url.toString(), "opa-authorities", file)))
                .hasMessageContaining("https");
        assertThatThrownBy(() -> ServerConfig.parse(Map.of("opa-url", "https://127.0.0.1", "opa-key", file)))
                .hasMessageContaining("go together");
    }

    /** An OPA server with TLS that asks who is calling. */
    private static final class Guarded implements AutoCloseable {
        private final int port;
        private final Process process;

        Guarded(List<String> tls, String... options) throws IOException {
            try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                port = free.getLocalPort();
            }
            List<String> command = new ArrayList<>(
                    List.of(OpaProgram.PROGRAM.toString(), "run", "--server", "--addr=127.0.0.1:" + port));
            command.addAll(tls);
            command.addAll(List.of(options));
            command.addAll(List.of(OpaProgram.POLICY.toString(), OpaProgram.DATA.toString()));
            process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
        }

        PolicyAuthorizer policy(Map<String, String> settings, String... without) {
            Map<String, String> used = new HashMap<>(settings);
            used.keySet().removeAll(List.of(without));
            used.putAll(Map.of("opa-url", "https://127.0.0.1:" + port, "opa-timeout-ms", "10000"));
            return PolicyAuthorizer.at(ServerConfig.parse(used).opa().orElseThrow(), new Targets(new ChangeFeed(16)));
        }

        void awaitDecision(Map<String, String> settings) {
            var root = new Principal("root", Set.of("administrator"), "test");
            await().atMost(Duration.ofSeconds(60))
                    .ignoreExceptions()
                    .until(() -> policy(settings)
                            .decide(root, Action.READ, new TargetId("acme"))
                            .isEverything());
        }

        @Override
        public void close() {
            process.destroy();
        }
    }
}
