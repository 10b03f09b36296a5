package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.OneTarget.delete;
import static dev.trimtab.core.transaction.OneTarget.replace;
import static dev.trimtab.core.transaction.OneTarget.update;
import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.ModelSettings;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.PluginSettings;
import dev.trimtab.core.target.catalog.ModelOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import dev.trimtab.model.YangSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No change adds a violation, but for imports, what is brought back, and waived rules. */
class StoredViolationsTest {
    private static final TargetId TARGET = new TargetId("t");
    private static final String YANG = """
            module m { yang-version 1.1; namespace 'urn:m'; prefix m;
              leaf host { type string; }
              list vlan { key id; leaf id { type uint16; } }
              list port { key name; unique address;
                leaf name { type string; }
                leaf type { type string; }
                leaf address { type string; }
                leaf mtu { type uint16; must "../type != 'bridged'"; }
                leaf speed { when "../type = 'ethernet'"; type uint16; }
                leaf vlan { type leafref { path '/vlan/id'; } }
                leaf-list trunk { type leafref { path '/vlan/id'; } }
                leaf-list dns { type string; max-elements 1; }
                container lag { presence on;
                  leaf mode { type string; mandatory true; }
                  leaf-list member { type string; min-elements 3; }
                  choice rate { mandatory true; leaf slow { type string; } leaf fast { type string; } } } } }
            """;
    private static final String DEVICE = """
            {'port':[{'name':'a','address':'x','mtu':1500,'speed':10,'vlan':7,'trunk':[7],'dns':['1','2','3'],
              'lag':{'member':['1']}},{'name':'b','address':'x'}]}""";
    private static final Principal OF_PORT_B = new Principal("b", Set.of(), "password");
    private static final Authorizer RIGHTS = (who, _, _) -> who.equals(OF_PORT_B)
            ? new PolicyDecision(List.of(new PathRule(PathRule.Effect.ALLOW, Path.parse("/port[name=b]"))))
            : PolicyDecision.EVERYTHING;
    private static final Models INCLUDED = TestModels.with("included", YANG.replace("module m", "module included"));

    private final TestServer server = new TestServer(included(), Plugins.NONE, RIGHTS);

    private static Models included() {
        return new Models(INCLUDED.system(), List.of(INCLUDED.require(new ModelId("included", "1.0.0"))));
    }

    @BeforeEach
    void addTarget() {
        server.commit(model("1.0.0", YANG), target("m", "1.0.0"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void importListsWhatItBreaksAsItsPreviewDid() {
        Command command = importOf(replace("/", DEVICE));
        BrokenRules tried = commit(command.asDryRun()).notices().brokenAt(TARGET);

        CommitResult result = commit(command);

        assertThat(result.notices().brokenAt(TARGET)).isEqualTo(tried).isEqualTo(stored(ADMIN));
        assertThat(tried.violations())
                .extracting(Violation::rule)
                .containsOnly("must", "when", "leafref", "unique", "mandatory", "min-elements", "max-elements");
        assertThat(result.notices().warnings()).singleElement().asString().contains("'trimtab violations t'");
        assertThat(commit(command).notices().brokenAt(TARGET))
                .as("a second import")
                .isEqualTo(tried);
    }

    @Test
    void storedViolationsBlockNothingElseAlsoAfterARestart() {
        importDevice();
        server.restart(included(), TransactionSettings.DEFAULT);
        Map<String, Integer> before = stored(ADMIN).counts();

        server.commit(replace("/", DEVICE), update("/host", "'h'"));
        server.commit(update("/port[name=a]", "{'type':'bridged','mtu':9000,'lag':{'member':['2']}}"));
        server.commit(replace("/port[name=a]/dns", "['1','4']"));

        assertThat(stored(ADMIN).counts()).isEqualTo(before);
        assertThat(OneTarget.read(server, TARGET)).contains("'speed':10");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            /port[name=b]/mtu        | 1500              | must
            /port[name=b]/speed      | 10                | when
            /port[name=a]/vlan       | 8                 | leafref
            /port[name=a]/trunk      | [7,8]             | leafref
            /port[name=c]/address    | 'x'               | unique
            /port[name=a]/dns        | ['1','2','3','4'] | max-elements
            /port[name=a]/lag        | {}                | min-elements
            /port[name=b]/lag        | {'member':['1','2','3'],'slow':''} | mandatory
            /port[name=b]/lag        | {'member':['1','2','3'],'mode':''} | mandatory
            """)
    void newOrWorseViolationIsRefusedUntilItsRuleIsWaived(String path, String value, String kind) {
        importDevice();

        List<Violation> refused = refusal(() -> server.commit(replace(path, value)));

        assertThat(refused).extracting(Violation::rule).containsExactly(kind);
        server.commit(waiver(
                refused.getFirst().message().replaceAll(".*trimtab models waive m 1.0.0 (.*) --reason TEXT", "$1")));
        assertThat(server.commit(replace(path, value)).index()).isPositive();
    }

    @Test
    void adoptionKeepsANodeWhoseConditionItMakesFalse() {
        server.commit(update("/port[name=a]", "{'type':'ethernet','speed':10}"));

        commit(importOf(update("/port[name=a]/type", "'loopback'")));

        assertThat(stored(ADMIN).violations()).extracting(Violation::rule).containsExactly("when");
    }

    @Test
    void typesIncludedModelsAndOtherWritesStayStrict() {
        assertThat(refusal(() -> commit(importOf(update("/port[name=a]/mtu", "70000")))))
                .hasSize(1);
        var pretended =
                new Command(ADMIN, List.of(replace("/", DEVICE)), "imported from the backend", "", Map.of(), false);
        assertThat(refusal(() -> commit(pretended))).hasSize(10);
        assertThat(refusal(() -> commit(from(Source.GIT_REVERT)))).hasSize(10);
        assertThat(refusal(() -> commit(from(Source.WORKFLOW_UNDO)))).hasSize(10);

        server.commit(target("included", "1.0.0"));

        assertThat(refusal(this::importDevice))
                .hasSize(10)
                .noneMatch(one -> one.message().contains("waive"));
    }

    @Test
    void undoRevertAndRecoveryBringViolationsBack() {
        commit(from(Source.RECOVERY));
        Map<String, Integer> before = stored(ADMIN).counts();

        assertThat(undo(server.commit(delete("/port[name=a]")))
                        .notices()
                        .brokenAt(TARGET)
                        .counts())
                .isEqualTo(before);
        CommitResult mended = server.commit(delete("/port[name=a]"));
        server.commit(update("/host", "'h'"));
        undo(mended);
        server.commit(delete("/port[name=a]"));
        commit(from(Source.GIT_REVERT));
        undo(server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=t]"))));

        assertThat(stored(ADMIN).counts()).isEqualTo(before);
    }

    @Test
    void undoAddsNoViolationThatNeverWas() {
        importDevice();
        CommitResult added = commit(importOf(update("/vlan[id=7]", "{}")));
        server.commit(update("/port[name=b]/vlan", "7"));

        assertThat(refusal(() -> undo(added)))
                .extracting(Violation::path)
                .containsExactly(Path.parse("/port[name=b]/vlan"));
    }

    @Test
    void migrationCarriesViolationsAndAddsNone() {
        importDevice();
        server.commit(model("2.0.0", YANG), model("3.0.0", YANG.replace("leaf host {", "leaf host { mandatory true;")));

        assertThat(refusal(() -> server.commit(target("m", "3.0.0"))))
                .extracting(Violation::path)
                .containsExactly(Path.parse("/host"));
        undo(server.commit(target("m", "2.0.0")));

        assertThat(stored(ADMIN).total()).isEqualTo(10);
    }

    @Test
    void waiverLastsUntilItIsTakenBack() {
        Operation waiver = waiver("leafref:/port/vlan");
        server.commit(waiver);
        server.restart(included(), TransactionSettings.DEFAULT);
        server.commit(model("1.0.0", YANG), model("2.0.0", YANG));
        server.commit(update("/port[name=a]/vlan", "7"));
        assertThat(server.models().waivers(new ModelId("m", "2.0.0"))).containsOnlyKeys("leafref:/port/vlan");
        assertThat(stored(ADMIN).total()).isZero();

        server.commit(new Operation.Delete(TargetId.SYSTEM, waiver.path()));

        assertThat(stored(ADMIN).counts()).containsOnlyKeys("leafref:/port/vlan");
        assertThat(refusal(() -> server.commit(update("/port[name=b]/vlan", "7"))))
                .hasSize(1);
    }

    @Test
    void waiverNeedsTheNameOfARule() {
        server.commit(waiver("must-216ecaa7:/port/mtu")); // stored waivers depend on this digest

        assertThat(refusal(() -> server.commit(waiver("key:/port/name"), waiver("leafref:/port/mtu"))))
                .extracting(Violation::rule)
                .containsExactly("waiver", "waiver");
    }

    @Test
    void readerLearnsNothingOfOtherEntries() {
        importDevice();
        var adoption = new Command(OF_PORT_B, List.of(update("/port[name=b]/type", "'x'")))
                .withLineages(Map.of(TARGET, Lineage.importFrom("device")));

        BrokenRules seen = stored(OF_PORT_B);

        assertThat(seen.total()).isOne();
        assertThat(seen.toString()).doesNotContain("name=a");
        assertThat(commit(adoption).notices().brokenAt(TARGET)).isEqualTo(seen);
    }

    @Test
    void newViolationIsFoundAmongMoreThanAreListed() {
        String ports = IntStream.range(0, 1200)
                .mapToObj(i -> "{'name':'p" + i + "','vlan':7}")
                .collect(Collectors.joining(",", "{'port':[", "]}"));

        BrokenRules told = commit(importOf(replace("/", ports))).notices().brokenAt(TARGET);

        assertThat(told.listed()).hasSize(1000);
        assertThat(told.total()).isEqualTo(1200);
        assertThat(refusal(() -> server.commit(replace("/", ports), update("/port[name=z]/vlan", "7"))))
                .hasSize(1);
    }

    private Operation model(String version, String yang) {
        var description =
                new ModelDescription(new ModelId("m", version), "m", List.of(new YangSource("m.yang", yang, true)));
        return ModelOperations.add(server.models(), new ModelSettings(description, new PluginSettings.None()));
    }

    private static Operation target(String model, String version) {
        return setting("/system/targets/target[name=t]", "{'model':'" + model + "','version':'" + version + "'}");
    }

    private static Operation waiver(String rule) {
        return setting("/system/models/model[name=m][version=1.0.0]/waiver[rule=" + rule + "]", "{'reason':'wrong'}");
    }

    private static Operation setting(String path, String json) {
        return new Operation.Update(TargetId.SYSTEM, Path.parse(path), OneTarget.json(json));
    }

    private static Command importOf(Operation operation) {
        return new Command(ADMIN, List.of(operation)).withLineages(Map.of(TARGET, Lineage.importFrom("device")));
    }

    private static Command from(Source source) {
        return new Command(ADMIN.as(source), List.of(replace("/", DEVICE)));
    }

    private void importDevice() {
        commit(importOf(replace("/", DEVICE)));
    }

    private CommitResult commit(Command command) {
        return server.service().commit(command);
    }

    private CommitResult undo(CommitResult result) {
        return server.service().rollbacks().rollBack(ADMIN, result.index(), "", false);
    }

    private BrokenRules stored(Principal reader) {
        return new StoredViolations(server.models(), RIGHTS)
                .of(reader, new ReadService(server.targets(), RIGHTS).read(reader, Action.READ, TARGET), Path.ROOT);
    }

    private static List<Violation> refusal(Runnable change) {
        return ((Failure.Invalid) catchThrowableOfType(FailureException.class, change::run)
                        .failure())
                .violations();
    }

    @Test
    void undoSaysThatItCountsOnlyWhatItAdds() {
        importDevice();

        assertThat(undo(server.commit(delete("/port[name=a]"))).notices().warnings())
                .singleElement()
                .asString()
                .contains("gets violations of its model with this change");
    }
}
