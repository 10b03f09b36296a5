package dev.trimtab.southbound;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.RollbackCommand;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.backend.ApplyObserver;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.driver.BackendPreview;
import dev.trimtab.southbound.service.BackendService;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A server with one target, whose device somebody else has configured. JSON is written with single quotes. */
final class ConfiguredRouter implements AutoCloseable {
    static final TargetId ROUTER = new TargetId("router");
    static final String ENTRY = "/system/targets/target[name=router]";
    static final String PORT = "/net/port[name=mgmt]";
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final String YANG = """
            module net {
              yang-version 1.1;
              namespace "urn:net";
              prefix n;
              extension openconfig-hashed-value;
              typedef node-instance-identifier { type string; }
              container net {
                leaf hidden { type node-instance-identifier; }
                leaf host { type string; }
                list host-key { key name; leaf name { type string; } leaf private-key { type string; } }
                leaf password { type string; n:openconfig-hashed-value; }
                leaf-list dns { type string; }
                list port {
                  key name;
                  leaf name { type string; }
                  leaf mtu { type uint16; }
                  leaf filter { type leafref { path "/net/rule/id"; } }
                  leaf text { type string; }
                  leaf enabled { type boolean; default true; }
                  choice address { container dhcp { leaf client { type string; } } leaf fixed { type string; } }
                  list unit {
                    key index;
                    leaf index { type uint8; }
                    container config { leaf index { type uint8; } leaf text { type string; } }
                    list address {
                      key ip;
                      leaf ip { type leafref { path "../config/ip"; } }
                      container config { leaf ip { type string; } leaf prefix-length { type uint8; } }
                    }
                  }
                }
                list rule { key id; ordered-by user; leaf id { type word; } leaf action { type word; } }
                list policy {
                  key name;
                  leaf name { type string; }
                  list term { key id; ordered-by user; leaf id { type word; } leaf action { type word; } }
                }
              }
              list acl {
                key name;
                leaf name { type string; }
                list entry {
                  key sequence-id;
                  leaf sequence-id { type uint8; }
                  leaf source { type string; }
                  leaf text { type string; }
                  container verdict { leaf forwarding { type string; mandatory true; } }
                }
                list term {
                  key name;
                  leaf name { type string; }
                  leaf source { type string; }
                  container action { container drop { presence "drops"; } }
                }
                list filter {
                  key id;
                  leaf id { type uint8; }
                  leaf source { type string; }
                  leaf remark { type string; }
                  leaf verdict { type string; mandatory true; }
                }
                list line { key name; ordered-by user; leaf name { type string; } leaf source { type string; } }
              }
              list peer { key name; leaf name { type string; } leaf as { type uint8; mandatory true; } }
              container keystore {
                container asymmetric-keys { list asymmetric-key { key name; leaf name { type string; } leaf key { type string; } } }
              }
              identity component;
              identity CHASSIS { base component; }
              identity FAN { base component; }
              container components {
                list component {
                  key name;
                  leaf name { type string; }
                  container state { config false; leaf type { type identityref { base component; } } leaf serial-no { type string; } }
                }
              }
              typedef word { type string { length 1..12; } }
            }
            """;

    /** The devices run 2.0.0, which takes longer words. */
    private static final Models MODELS = TestModels.versions(
            "net",
            Map.of("1.0.0", YANG, "2.0.0", YANG.replace("1..12", "1..99"), "3.0.0", YANG.replace("rule", "renamed")));

    final List<AuditEvent> audited = new CopyOnWriteArrayList<>();
    final TestServer server = new TestServer(MODELS);
    Southbound southbound = new Southbound(server.store(), server.targets(), this::connect, Clock.systemUTC(), "one");
    private final Map<String, FakeBackend> devices = new ConcurrentHashMap<>();
    private final Map<String, String> aliases = new ConcurrentHashMap<>();
    private final AtomicLong sessions = new AtomicLong();

    ConfiguredRouter(String policy) {
        southbound.start(new Supervisor(), server.service(), ApplyObserver.NONE, audited::add, (_, _) -> false);
        server.commit(TestServer.update(
                TargetId.SYSTEM,
                ENTRY,
                json("{'model':'net','version':'1.0.0','connection':{'address':'first','drift':'" + policy + "'}}")));
        awaitState("in-sync");
    }

    /** The device "first" has a configuration, "second" has another host name, and all others are empty. */
    private Backend connect(TargetId target, ConnectionSettings settings, Runnable onSession) {
        String dialled = settings.addresses().getFirst();
        FakeBackend next = devices.compute(aliases.getOrDefault(dialled, dialled), (address, known) -> {
            if (known != null) {
                return known.again(settings, onSession);
            }
            var device =
                    new FakeBackend(MODELS.require(new ModelId("net", "2.0.0")).model(), settings, onSession);
            if (address.equals("first")) {
                device.configure(
                        "/net",
                        json(
                                "{'host':'r1','dns':['a','b'],'port':[{'name':'mgmt','mtu':1500,'dhcp':{'client':'c'}},{'name':'bare'}],"
                                        + "'rule':[{'id':'1','action':'pass'},{'id':'2','action':'log'},{'id':'3','action':'drop'}]}"));
            } else if (address.equals("second")) {
                device.configure("/net/host", json("'r2'"));
            }
            return device;
        });
        next.connect(sessions.incrementAndGet());
        return next;
    }

    /** Makes paths secret until the router is closed. */
    void mark(String... paths) {
        MODELS.require(new ModelId("net", "1.0.0"))
                .model()
                .mark(new SecretPaths(SecretPaths.Defaults.NOTHING, List.of(), Set.of(paths), Set.of()));
    }

    static String json(String text) {
        return text.replace('\'', '"');
    }

    FakeBackend device() {
        return device("first");
    }

    FakeBackend device(String address) {
        return await().atMost(LONG).pollDelay(Duration.ZERO).until(() -> devices.get(address), Objects::nonNull);
    }

    /** Gives a device a second address. */
    void alias(String address, String device) {
        aliases.put(address, device);
    }

    void away() {
        device().connect(0);
        awaitState("unreachable");
    }

    void back() {
        device().connect(sessions.incrementAndGet());
    }

    void restart() {
        long before = sessions.get();
        server.held(southbound::held);
        southbound.close();
        server.restart(targets ->
                southbound = new Southbound(server.store(), targets, this::connect, Clock.systemUTC(), "one"));
        southbound.start(new Supervisor(), server.service(), ApplyObserver.NONE, audited::add, (_, _) -> false);
        await().atMost(LONG).until(() -> sessions.get() > before);
    }

    void setting(String leaf, String value) {
        server.commitAllowing(
                DestructiveEffect.Kind.DELETE,
                TestServer.update(TargetId.SYSTEM, ENTRY + "/connection/" + leaf, json(value)));
    }

    /** Returns when the connection with that setting is made. */
    void switchReadBackOff() {
        setting("read-back", "false");
        await().atMost(LONG).until(() -> !device().settings().drift().readsBack());
    }

    /** Returns when a connection with some settings is made, and has been compared. */
    void settle(Predicate<ConnectionSettings> isWanted) {
        await().atMost(LONG).until(() -> isWanted.test(device().settings()));
        assertThat(drift()).isEmpty();
        awaitState("in-sync");
    }

    static Operation update(String path, String value) {
        return TestServer.update(ROUTER, path, json(value));
    }

    static Operation delete(String path) {
        return new Operation.Delete(ROUTER, Path.parse(path));
    }

    CommitResult set(String path, String value) {
        return delivered(server.commit(update(path, value)));
    }

    CommitResult overwrite(Operation... operations) {
        return delivered(server.commitAllowing(DestructiveEffect.Kind.OVERWRITE, operations));
    }

    CommitResult undo(CommitResult change) {
        return delivered(server.service().rollbacks().rollBack(TestServer.ADMIN, change.index(), "", false));
    }

    /** Takes back most of what is configured, at a device that does not tell how much more it has. */
    CommitResult undoMost(CommitResult change) {
        return delivered(commitUndoOfMost(change));
    }

    CommitResult commitUndoOfMost(CommitResult change) {
        var terms = Terms.NONE.allowing(Consent.of(DestructiveEffect.Kind.DELETE));
        return server.service()
                .rollbacks()
                .rollBack(new RollbackCommand(TestServer.ADMIN, change.index(), terms), () -> false);
    }

    BackendService service() {
        return new BackendService(
                southbound,
                new ReadService(server.targets(), (_, _, _) -> PolicyDecision.EVERYTHING),
                server.service());
    }

    CommitResult importAll() {
        return importOnly("/");
    }

    CommitResult importOnly(String... paths) {
        return delivered(service()
                .imports()
                .importing(
                        TestServer.ADMIN,
                        ROUTER,
                        "",
                        Stream.of(paths).map(Path::parse).toList(),
                        false,
                        change -> server.service()
                                .commit(new Command(TestServer.ADMIN, change.operations())
                                        .withLineages(change.lineages()))));
    }

    /** Waits for the device's answer, unless it is away. */
    CommitResult delivered(CommitResult change) {
        if (change.index() > 0 && device().session() != 0) {
            result(change);
        }
        return change;
    }

    TargetResult result(CommitResult change) {
        try {
            return southbound
                    .awaitResults(change.index(), change.revisions(), LONG)
                    .getFirst();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    String preview(Operation operation) {
        return preview(server.service().tryOut(new Command(TestServer.ADMIN, List.of(operation))));
    }

    List<BackendPreview> previews(TargetChange change) {
        return southbound.previews(change, server.targets().require(ROUTER).snapshot());
    }

    String preview(CommitResult dryRun) {
        return previews(requireNonNull(dryRun.targets().get(ROUTER))).stream()
                .map(BackendPreview::text)
                .collect(Collectors.joining());
    }

    List<String> drift() {
        return await()
                .atMost(LONG)
                .pollDelay(Duration.ZERO)
                .until(() -> southbound.drift(ROUTER).getFirst().drift(), Optional::isPresent)
                .orElseThrow()
                .edits()
                .stream()
                .map(edit -> edit.path().toString())
                .toList();
    }

    void awaitState(String... parts) {
        await().atMost(LONG)
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(server.json(TargetId.SYSTEM, ENTRY + "/state", Content.STATE))
                        .contains(parts));
    }

    @Override
    public void close() {
        southbound.close();
        server.close();
        mark();
    }

    /** As somebody gets it who may not reveal secrets. */
    String maskedPreviewOfDelete(String path) {
        CommitResult dryRun = server.service()
                .tryOut(new Command(TestServer.ADMIN, List.of(new Operation.Delete(ROUTER, Path.parse(path)))));
        TargetChange change = requireNonNull(dryRun.targets().get(ROUTER));
        var masked = VisibleEdits.of(MODELS.require(change.model()).model(), change.edits(), Visibility.MASKED);
        return previews(new TargetChange(change.model(), change.revision(), masked))
                .toString();
    }
}
