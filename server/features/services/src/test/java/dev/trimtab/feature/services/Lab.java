package dev.trimtab.feature.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.access.policy.PolicyAuthorizer;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.ClaimState;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Renderer;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.port.render.RenderState;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.CommitPorts;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.render.ServiceRenderer;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.model.YangSource;
import dev.trimtab.testing.Timeouts;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Transactions with services and the real policy, on a store in memory. {@code acme} and {@code globex} hold instances;
 * {@code sw1} is acme's own switch, and {@code core} is shared. In JSON, {@code '} stands for {@code "}.
 */
final class Lab implements AutoCloseable {
    static final Principal ADMIN = new Principal("admin", Set.of("administrator"), "test");
    static final Principal ALICE = new Principal("alice", Set.of("operator@acme"), "test");
    static final Principal GREG = new Principal("greg", Set.of("operator@globex"), "test");

    static final String HEAD = """
            model: nets
            version: 1.0.0
            instances: /net
            targets:
              core: {model: box, version: 1.0.0, name: core}
              switches: {model: box, version: 1.0.0, labels: {role: switch}}
            rules:
            """;

    static final String TEMPLATE = HEAD + """
              - name: vlan
                target: core
                path: /vlan[id={vlan}]
                priority: "{priority}"
                value: {kind: service, mtu: "{mtu}"}
              - name: hosts
                for-each: host
                target: core
                path: /vlan[id={../vlan}]/host[name={name}]
                value: {rate: "{rate}", domain: "{/domain}"}
              - name: trunks
                for-each: $switches/port[trunk = 'true']
                target: switches
                path: /port[name={name}]/tagged
                value: ["{$instance/vlan}"]
              - name: acl
                when: filtered = 'true'
                target: core
                path: /acl[name={$enterprise}-{name}]
                order: "{vlan}"
            allocate:
              - {leaf: number, pool: 100..199}
            """;

    static final String NETS = """
            module nets {
              yang-version 1.1; namespace "urn:nets"; prefix n;
              import trimtab-service { prefix svc; }
              import trimtab-constraints { prefix tc; }
              import trimtab-extensions { prefix tt; }
              leaf domain { type string; }
              list net {
                key name;
                leaf name { type string; }
                leaf vlan { type uint16; mandatory true; }
                leaf number { type uint16; tc:exclusive number; }
                leaf mtu { type uint32; }
                leaf priority { type int8; default 0; }
                leaf filtered { type boolean; default false; }
                leaf password { type string; tt:secret; }
                leaf-list device { type string; ordered-by user; }
                list host { key name; leaf name { type string; } leaf rate { type uint8; } }
              list step { key name; ordered-by user; leaf name { type string; } leaf action { type string; } }
                uses svc:instance;
              }
              list campus { key name; leaf name { type string; } uses svc:instance; }
            }
            """;

    private static final String BOX = """
            module box {
              yang-version 1.1; namespace "urn:box"; prefix b;
              import trimtab-extensions { prefix tt; }
              list vlan {
                key id;
                leaf id { type uint16; }
                leaf kind { type string; mandatory true; }
                leaf mtu { type uint16; }
                leaf note { type string; }
                list host { key name; leaf name { type string; } leaf rate { type uint8; } leaf domain { type string; } }
              }
              list port {
                key name;
                leaf name { type string; }
                leaf trunk { type boolean; default false; }
                leaf-list tagged { type uint16; }
              }
              list acl {
                key name; ordered-by user;
                leaf name { type string; }
                leaf-list peer { type string; ordered-by user; }
              }
              list policy {
                key name;
                leaf name { type leafref { path "../config/name"; } }
                container config { leaf name { type string; } leaf text { type string; } leaf note { type string; } }
              }
              list lag { key name; unique number; leaf name { type string; } leaf number { type uint8; } }
              container uplink {
                choice address { leaf dhcp { type empty; } leaf fixed { type string; } }
                leaf gateway { when "../fixed"; type string; }
                leaf password { type string; tt:secret; }
                leaf up { config false; type boolean; }
              }
            }
            """;

    private static final ServedModel SYSTEM = ServedModel.of(SystemModel.load());
    private static final List<ServedModel> MODELS = List.of(
            model("nets", "1.0.0", NETS),
            model("box", "1.0.0", BOX),
            model("box", "2.0.0", BOX),
            model("box", "3.0.0", BOX.replace("leaf mtu", "leaf frame")),
            model("box", "4.0.0", BOX.replace("leaf mtu", "leaf frame")),
            model("crate", "1.0.0", BOX.replace("box", "crate").replace("leaf mtu", "leaf size")));

    final ConfigStore store = ConfigStore.inMemory();
    Targets targets;
    TransactionService transactions;
    private ServiceRenderer renderer;
    private Consumer<Targets> beforeReplay = _ -> {};

    Lab() {
        start(beforeReplay, true);
        commit(
                target("acme", "nets"),
                target("globex", "nets"),
                target("core", "box"),
                target("sw1", "box", "enterprise", "acme", "role", "switch"),
                service("net", TEMPLATE));
    }

    private static ServedModel model(String name, String version, String text) {
        return ServedModel.of(LoadedModel.load(new ModelDescription(
                new ModelId(name, version), name, List.of(new YangSource(name + ".yang", text, true)))));
    }

    private void start(Consumer<Targets> beforeReplay, boolean hasServices) {
        var models = new Models(SYSTEM, MODELS);
        targets = new Targets(new ChangeFeed(1000));
        beforeReplay.accept(targets);
        Authorizer authorizer = PolicyAuthorizer.inProcess(targets);
        transactions = new TransactionService(
                store,
                models,
                Plugins.NONE,
                targets,
                authorizer,
                Clock.systemUTC(),
                TransactionSettings.DEFAULT.withCommitTimeout(Timeouts.COMMIT));
        transactions.start();
        renderer = new ServiceRenderer(new CatalogReader(SYSTEM.model()), models, authorizer, store);
        if (hasServices) {
            transactions.extend(CommitPorts.of(renderer));
        }
    }

    /** Another leader takes over, which has nothing but the store. */
    void restart() {
        restart(_ -> {});
    }

    void restart(Consumer<Targets> follower) {
        beforeReplay = follower;
        close();
        start(beforeReplay, true);
    }

    static Operation target(String name, String model, String... labels) {
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < labels.length; i += 2) {
            entries.add("{'name':'%s','value':'%s'}".formatted(labels[i], labels[i + 1]));
        }
        return put(
                "system",
                "/system/targets/target[name=" + name + "]",
                "{'model':'%s','version':'1.0.0','label':%s}".formatted(model, entries));
    }

    static Operation service(String name, String template) {
        ObjectNode json =
                JsonNodeFactory.instance.objectNode().put("template", template).put("role", "operator");
        json.putArray("shared-target").add("core");
        return new Operation.Replace(
                TargetId.SYSTEM,
                Path.parse("/system/services/service[name=" + name + "]"),
                new Value.Json(json.toString().getBytes(StandardCharsets.UTF_8), false));
    }

    static Operation put(String target, String path, String json) {
        return new Operation.Replace(
                new TargetId(target),
                Path.parse(path),
                new Value.Json(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), false));
    }

    /** An instance of acme. */
    static Operation net(String name, String json) {
        return put("acme", "/net[name=" + name + "]", json);
    }

    static Operation delete(String target, String path) {
        return new Operation.Delete(new TargetId(target), Path.parse(path));
    }

    CommitResult commit(Operation... operations) {
        return commit(ADMIN, operations);
    }

    CommitResult commit(Principal principal, Operation... operations) {
        return transactions.commit(new Command(principal, List.of(operations)));
    }

    void commitWithoutServices(Operation... operations) {
        close();
        start(_ -> {}, false);
        commit(operations);
        restart();
    }

    CommitResult undo(Principal principal, CommitResult done) {
        return transactions.rollbacks().rollBack(principal, done.index(), "", false);
    }

    String refusal(Operation... operations) {
        return refusal(ADMIN, operations);
    }

    /** Also checks that nothing is stored. */
    String refusal(Principal principal, Operation... operations) {
        long last = store.lastIndex();
        FailureException refusal = catchThrowableOfType(FailureException.class, () -> commit(principal, operations));
        assertThat(refusal).as("the refusal").isNotNull();
        if (refusal.failure() instanceof Failure.Internal) {
            throw refusal;
        }
        assertThat(store.lastIndex()).isEqualTo(last);
        return refusal.failure().toString();
    }

    /** Empty if nothing is there. */
    String get(String target, String path) {
        TargetSnapshot snapshot = targets.require(new TargetId(target)).snapshot();
        Instance at = PathResolver.resolve(snapshot.model(), Path.parse(path));
        return snapshot.read(at.id())
                .map(node ->
                        JsonWriter.text(at.schema(), node).replace('"', '\'').replaceAll("box:|nets:", ""))
                .orElse("");
    }

    Claims claims(String target) {
        return new ClaimIndex(transactions)
                .of(targets.require(new TargetId(target)).snapshot());
    }

    /** The claims are those of a full rendering, and the targets have every claimed value. */
    void assertAsRenderedInFull() {
        Map<TargetId, RenderState> full = renderer.renderAll(target -> targets.find(target)
                .map(view -> new Renderer.Configuration(
                        view.snapshot().served(), view.snapshot().root())));
        for (TargetView view : targets.all()) {
            Claims expected = ClaimState.of(full.getOrDefault(view.snapshot().target(), RenderState.NONE))
                    .claims();
            Claims actual = new ClaimIndex(transactions).of(view.snapshot());
            assertThat(List.copyOf(actual.all())).isEqualTo(List.copyOf(expected.all()));
            assertThat(List.copyOf(actual.userOwned())).isEqualTo(List.copyOf(expected.userOwned()));
            assertThat(List.copyOf(actual.lists())).isEqualTo(List.copyOf(expected.lists()));
            assertThat(expected.overridden()).isEmpty();
        }
    }

    @Override
    public void close() {
        transactions.close();
    }
}
