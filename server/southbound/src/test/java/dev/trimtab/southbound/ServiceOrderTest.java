package dev.trimtab.southbound;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.Splitter;
import dev.trimtab.claims.Claim;
import dev.trimtab.claims.ClaimState;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.NodeKey;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.port.render.LazyRenderState;
import dev.trimtab.core.target.ConnectionSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.observe.DeviceReads;
import dev.trimtab.southbound.plan.shared.Basis;
import dev.trimtab.southbound.plan.shared.PlanOptions;
import dev.trimtab.southbound.plan.shared.PriorState;
import dev.trimtab.southbound.plan.shared.Removal;
import dev.trimtab.southbound.plan.shared.SharedDeviceDiff;
import dev.trimtab.southbound.records.DeviceMemory;
import dev.trimtab.southbound.records.PriorValues;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The entries of services and people keep their positions among those that only a shared device has. */
class ServiceOrderTest {
    private static final TargetId BOX = new TargetId("box");
    private static final Models MODELS = TestModels.versions("box", Map.of("1.0.0", """
            module box {
              yang-version 1.1;
              namespace "urn:box";
              prefix b;
              leaf-list policy { type string; ordered-by user; }
              list host { key name; leaf name { type string; } leaf port { type uint16; } }
              list filter {
                key name;
                leaf name { type string; }
                list term { key id; ordered-by user; leaf id { type string; } leaf action { type string; } }
              }
            }
            """));
    private static final String TERMS = "/filter[name=f]/term";
    private static final Claim.Claimant BY =
            new Claim.Claimant(new RenderInput("s", BOX, "/s[name=a]"), "r", "", 0, false);

    private final TestServer server = new TestServer(MODELS);
    private final LoadedModel model =
            MODELS.require(new ModelId("box", "1.0.0")).model();
    private FakeBackend device;
    private TargetSnapshot sent;

    @BeforeEach
    void addTheBox() {
        server.commit(TestServer.update(TargetId.SYSTEM, "/system/targets/target[name=box]", """
                {"model":"box","version":"1.0.0","connection":{"address":"127.0.0.1"}}"""));
        ConnectionSettings settings = server.targets()
                .settings(BOX)
                .orElseThrow()
                .backends()
                .values()
                .iterator()
                .next();
        device = new FakeBackend(model, settings, () -> {});
        device.connect(1);
        sent = server.targets().require(BOX).snapshot();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s1 s2      | s1 s2 X       |            | s1 s2 X       | s1 s2
            p1 s1 p2   | p1 s1 X p2    | p1 p2      | p1 s1 X p2    | p1 s1 p2
            s1 s2      | X s1 Y s2 Z   |            | X s1 Y s2 Z   | s1 s2
            p1 p2      | X Y p1 p2 Z   | * s1       | X Y p1 p2 Z   | p1 p2
            p1         | p1 X          | *          | p1 X          | p1
            p1 p2      | X p1 Y p2     | * s1 p2 p1 | X p1 Y p2     | p1 p2
            p1         | X p1 Y        | * p1       | X p1 Y        | p1
            p1         | X p1 Y        | * Y X      | X p1 Y        | p1
            p1         | p1 X          | * s1       | s1 p1 X       | s1 p1
            s1 s3      | s1 s3 X       | s1 s2 s3   | s1 s2 s3 X s4 | s1 s2 s3 s4
            """)
    void entriesReturnToTheirPositions(
            String first, String before, @Nullable String meanwhile, String after, String last) throws Exception {
        send(first);
        arrange(before);

        send(meanwhile == null ? "" : meanwhile);
        if (meanwhile != null && meanwhile.startsWith("*")) {
            assertThat(order()).isEqualTo(meanwhile.substring(1).strip());
        }
        send(last);
        assertThat(order()).isEqualTo(after);
        assertThat(device.configuration()).contains("{\"id\":\"X\",\"action\":\"deny\"}");

        correct();
        assertThat(order()).isEqualTo(after);
    }

    @Test
    void whatOthersAddMeanwhileComesBehindAReturningEntry() throws Exception {
        send("s1");
        arrange("X s1 Y");
        send("");
        arrange("X Z Y");

        send("s1");

        assertThat(order()).isEqualTo("X s1 Z Y");
    }

    @Test
    void aPositionThatNoLongerExistsIsRefused() throws Exception {
        send("s1");
        arrange("X s1 Y");
        send("");
        arrange("Y X");

        assertThatThrownBy(() -> send("s1")).hasMessageContainingAll("term[id=s1] cannot return", "term[id=Y]");
    }

    @Test
    void aPositionThatOurOwnOrderContradictsIsRefused() throws Exception {
        send("s1 p1");
        arrange("s1 X p1");
        send("p1");

        assertThatThrownBy(() -> send("p1 s1")).hasMessageContainingAll("term[id=s1] cannot return", "term[id=X]");
    }

    @Test
    void nothingReturnsToADeviceThatDoesNotTellItsOrder() throws Exception {
        send("s1");
        arrange("s1 X");
        send("");
        device.conceal();

        assertThatThrownBy(() -> send("s1")).hasMessageContaining("does not tell");
    }

    @Test
    void anEntryWithUnknownNodesIsNeitherMovedNorLeftInAnOwnedList() throws Exception {
        send("s1");
        arrange("s1 X");
        device.reportAlso(TERMS + "[id=X]/log", "on");

        assertThatThrownBy(() -> send("s0 s1")).hasMessageContaining("the model does not know");
        assertThatThrownBy(() -> send("* s2")).hasMessageContaining("term[id=X] cannot be removed");
    }

    @Test
    void whatACorrectionRemovedFromAnOwnedListDoesNotReturn() throws Exception {
        send("p1");
        arrange("p1 X");
        send("* s1");
        arrange("s1 Y");

        correct();
        assertThat(order()).isEqualTo("s1");

        send("p1");
        assertThat(order()).isEqualTo("p1 X");
    }

    @Test
    void aPreviewNamesWhatReturns() throws Exception {
        send("p1");
        arrange("p1 X");
        send("* s1");
        Edit delete = new Edit.Delete(Path.parse(term("s1")), "{}");

        assertThat(returning(Map.of(), delete)).isEmpty();
        assertThat(returning(Map.of(Path.parse(TERMS), TargetChange.RELEASED), delete))
                .isEqualTo(term("X") + " {\"box:id\":\"X\",\"box:action\":\"deny\"}");
    }

    @Test
    void aPreviewNamesAnOverwrittenValue() throws Exception {
        device.configure("/host[name=h]", "{\"port\":1}");
        Path port = Path.parse("/host[name=h]/port");
        send(
                "/host",
                "[{\"name\":\"h\",\"port\":2}]",
                Claims.NONE
                        .with(new Claim(NodeKey.of(port.parent()), "", BY))
                        .with(new Claim(NodeKey.of(port), "2", BY)));

        assertThat(returning(Map.of(), new Edit.Put(port, "3", "2"))).isEmpty();
        assertThat(returning(Map.of(), new Edit.Delete(port.parent(), "{}"))).isEqualTo(port + " 1");
    }

    private String returning(Map<Path, Set<String>> ownedLists, Edit edit) {
        var change = new TargetChange(
                model.id(),
                sent.revision(),
                List.of(edit),
                Optional.empty(),
                Optional.empty(),
                Map.of(),
                ownedLists,
                Lineage.NONE);
        return PriorState.returning(basis(sent).prior(), List.of(sent), change, sent).stream()
                .map(saved -> saved.instance().path() + " "
                        + JsonWriter.text(saved.instance().schema(), saved.node()))
                .collect(Collectors.joining());
    }

    @Test
    void valuesOfAnOrderedLeafListReturnToo() throws Exception {
        String all = "[\"a\",\"X\",\"b\",\"Y\"]";
        sendPolicies("a", "b");
        device.remove("/policy");
        device.configure("/policy", all);

        sendPolicies("a");
        sendPolicies();
        assertThat(device.configuration()).contains("[\"X\",\"Y\"]");

        sendPolicies("a", "b");
        assertThat(device.configuration()).contains(all);
    }

    @Test
    void valueThatTheDeviceHadBeforeAServiceStaysAfterIt() throws Exception {
        device.configure("/policy", "[\"X\",\"Y\"]");
        sendPolicies("X", "Y", "a");

        sendPolicies("Y", "a");
        assertThat(device.configuration()).contains("[\"X\",\"Y\",\"a\"]");

        sendPolicies();
        assertThat(device.configuration()).contains("[\"X\",\"Y\"]");
    }

    /** Entries named p are people's, and all others a service's. A star says that it owns the list. */
    private void send(String entries) throws Exception {
        List<String> ids = Splitter.on(' ').omitEmptyStrings().splitToList(entries.replace("*", ""));
        Claims claims = entries.startsWith("*")
                ? Claims.NONE.with(Claim.ofList(NodeKey.of(Path.parse(TERMS)), BY))
                : Claims.NONE;
        for (String id : ids) {
            claims = id.startsWith("p") ? claims : claims.with(new Claim(NodeKey.of(Path.parse(term(id))), "", BY));
        }
        String json = ids.stream()
                .map("{\"id\":\"%s\"}"::formatted)
                .collect(Collectors.joining(",", "{\"name\":\"f\",\"term\":[", "]}"));
        send("/filter", entries.isEmpty() ? "[]" : "[" + json + "]", claims);
    }

    private void sendPolicies(String... names) throws Exception {
        Claims claims = Claims.NONE;
        for (String name : names) {
            claims = claims.with(
                    new Claim(NodeKey.ofValue("", requireNonNull(model.root().child("policy")), name), "", BY));
        }
        send("/policy", Stream.of(names).map("\"%s\""::formatted).toList().toString(), claims);
    }

    private void send(String path, String json, Claims claims) throws Exception {
        server.commit(new Operation.Replace(
                BOX, Path.parse(path), new Value.Json(json.getBytes(StandardCharsets.UTF_8), true)));
        TargetSnapshot intended =
                server.targets().require(BOX).snapshot().with(LazyRenderState.of(new ClaimState(claims, null)));
        apply(SharedDeviceDiff.between(
                List.of(sent),
                intended,
                basis(intended),
                Difference.paths(sent, intended),
                new DeviceReads(BackendId.of(sent.target()), device)));
        sent = intended;
    }

    private void correct() throws Exception {
        apply(SharedDeviceDiff.whole(
                List.of(sent), sent, basis(sent), new DeviceReads(BackendId.of(sent.target()), device)));
    }

    private void apply(SharedDeviceDiff diff) throws Exception {
        diff.prior().store(new PriorValues(server.store(), BackendId.of(BOX)));
        device.set(diff.change(1));
    }

    private Basis basis(TargetSnapshot intended) {
        return new Basis(
                List.of(sent),
                List.of(),
                Optional.of(sent),
                ClaimState.of(intended.renderState().ifKnown().orElseThrow()).claims(),
                new PriorValues(server.store(), BackendId.of(BOX)),
                new DeviceMemory(server.store(), BackendId.of(BOX)),
                List.of(),
                new PlanOptions(false),
                _ -> Removal.OF_OUR_VALUES);
    }

    /** A colleague gives the device this order. The entries with capital letters are theirs. */
    private void arrange(String entries) {
        for (String id : Splitter.on(' ').split(entries)) {
            device.remove(term(id));
            device.configure(term(id), Character.isUpperCase(id.charAt(0)) ? "{\"action\":\"deny\"}" : "{}");
        }
    }

    private static String term(String id) {
        return TERMS + "[id=" + id + "]";
    }

    private String order() {
        return Pattern.compile("\"id\":\"(\\w+)")
                .matcher(device.configuration())
                .results()
                .map(id -> id.group(1))
                .collect(Collectors.joining(" "));
    }
}
