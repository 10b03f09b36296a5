package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static dev.trimtab.southbound.ConfiguredRouter.delete;
import static dev.trimtab.southbound.ConfiguredRouter.json;
import static dev.trimtab.southbound.ConfiguredRouter.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.validation.BrokenRules;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.ImportPlan;
import dev.trimtab.southbound.service.BackendImports;
import dev.trimtab.southbound.service.BackendService;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class DeviceImportTest {
    private static final String INACTIVE = "{'@':{'inactive':true}}";
    private final ConfiguredRouter router = new ConfiguredRouter("report");

    @AfterEach
    void stop() {
        router.close();
    }

    private String stored() {
        return router.server.json(ROUTER, "/", Content.CONFIG);
    }

    private BackendImports.ImportPreview preview(String path) {
        return router.service().imports().previewImport(TestServer.ADMIN, ROUTER, "", List.of(Path.parse(path)));
    }

    @Test
    void somePathsAreImportedAndUndoneWithoutTouchingTheRest() {
        router.set("/net/host", "'ours'");
        router.device().configure("/net/host", json("'theirs'"));
        router.device().reportAlso(PORT + "/vendor", "x");
        List<String> sent = router.device().told();
        String before = stored();
        assertThat(preview("/net/dns").foreign()).isEmpty();
        assertThat(preview(PORT).foreign()).hasSize(1);
        assertThat(preview("/net/password").refusal()).isEqualTo("the backend has nothing to import at /net/password");

        CommitResult imported = router.importOnly("/net/rule", "/net/rule[id=2]", PORT + "/mtu", "/net/password");

        assertThat(stored())
                .contains("ours", "1500")
                .containsSubsequence("pass", "log", "drop")
                .doesNotContain("dns", "dhcp");
        router.undo(imported);
        assertThat(stored()).isEqualTo(before);
        assertThat(router.device().told()).isEqualTo(sent);
        assertThatThrownBy(() -> router.importOnly("/net/rule[id=9]")).hasMessageContaining("nothing to import at");
        assertThatThrownBy(() -> router.importOnly("/net/ntp")).hasMessageContaining("no node 'ntp'");
        assertThatThrownBy(() -> router.importOnly(PORT + "/name")).hasMessageContaining("is a key");
    }

    @Test
    void deactivatedRuleIsNotInSyncAndLeavesTheConfigurationAtAnImport() {
        router.importAll();
        router.device().reportJson("/net/rule[id=3]", INACTIVE);
        router.drift();
        router.awaitState("not-verified");
        assertThat(router.preview(update("/net/rule[id=3]/action", "'pass'"))).contains("deactivated");
        assertThat(preview("/").deleted()).containsExactly(Path.parse("/net/rule[id=3]"));

        router.importAll();

        assertThat(stored()).contains("log").doesNotContain("drop");
        assertThat(router.device().told()).isEmpty();
    }

    @Test
    void nodesWithAttributesAreNeitherDeletedNorWrittenBack() {
        router.importAll();
        String before = router.device().configuration();
        router.device().reportJson("/net/rule[id=2]", INACTIVE);
        router.device().reportJson(PORT, "{'@mtu':{'inactive':true}}");

        for (String path : List.of("/net/rule[id=2]", PORT)) {
            CommitResult deleted = router.delivered(router.server.commit(delete(path)));
            assertThat(router.device().configuration()).contains("1500", "log");
            assertThat(router.result(router.undo(deleted)).wasRefused()).isFalse();
        }

        assertThat(router.device().configuration()).isEqualTo(before);
        assertThat(router.result(router.set(PORT + "/mtu", "9000")).status())
                .isEqualTo(TargetResult.Status.NOT_VERIFIED);
        assertThat(router.device().told().toString()).doesNotContain("mtu", "log");
    }

    @Test
    void leafListWithABadValueIsSkippedWholeAndNotOverwritten() {
        router.device().reportJson("/net/dns", "['a','b',{}]");
        router.importAll();

        assertThat(stored()).doesNotContain("dns");
        assertThat(router.result(router.set("/net/dns", "['c']")).message()).contains("/net/dns cannot be changed");
    }

    @Test
    void exclusiveDeviceKeepsWhatWasSkipped() {
        router.device().configure("/net/password", json("'****'"));
        router.importAll();
        FakeBackend shared = router.device();
        router.setting("exclusive", "true");
        await().until(() -> !router.device().equals(shared));
        assertThat(router.drift()).isEmpty();
        router.device().configure("/net/port[name=new]/mtu", "1");
        assertThatThrownBy(() -> router.importOnly("/net/dns")).hasMessageContaining("exclusive");

        router.southbound.correct(TestServer.ADMIN, ROUTER, false);
        await().until(() -> router.device().at("/net/port[name=new]").isEmpty());
        router.device().reportAlso(PORT + "/vendor", "x");

        assertThat(router.result(router.server.commit(delete(PORT))).message()).contains("held back", PORT);
        assertThat(router.device().configuration()).contains("****", "mgmt", "1500");
    }

    @Test
    void entriesAreStoredInTheOrderOfTheDevice() {
        router.importOnly("/net/rule[id=3]", "/net/rule[id=1]/action");
        String before = stored();
        assertThat(before).containsSubsequence("pass", "drop").doesNotContain("log");

        CommitResult second = router.importOnly("/net/rule[id=2]");

        assertThat(stored()).containsSubsequence("pass", "log", "drop");
        assertThat(router.drift()).isEmpty();
        router.undo(second);
        assertThat(stored()).isEqualTo(before);
        assertThat(router.device().told()).isEmpty();
    }

    @Test
    void deactivatingMostOfTheConfigurationIsNoReset() {
        router.importOnly(PORT);
        router.device().reportJson(PORT, INACTIVE);
        router.drift();
        BackendService service = router.service();

        assertThat(service.drift().compare(TestServer.ADMIN, ROUTER).getFirst().reason())
                .contains(PORT, "deactivated");
        assertThat(service.imports().adoption(TestServer.ADMIN, ROUTER, true).remark())
                .contains("deactivated", "trimtab import router");
        assertThat(service.imports()
                        .importing(TestServer.ADMIN, ROUTER, "", List.of(), true, BackendImports.Takeover::remark))
                .contains("deactivated", PORT)
                .doesNotContain("not fit", "not have");
        router.importOnly(PORT);
        assertThat(stored()).doesNotContain("mgmt");
        assertThat(router.device().told()).isEmpty();
    }

    @Test
    void otherPrefixesInAPathAreNoDrift() {
        router.set("/net/hidden", "'/old:net/old:host'");

        router.device().configure("/net/hidden", json("'/net:net/host'"));
        assertThat(router.drift()).isEmpty();
        router.device().configure("/net/hidden", json("'/n:net/n:dns'"));
        assertThat(router.drift()).containsExactly("/net/hidden");
    }

    @Test
    void violationsOfTheChosenPathsAreToldFromThoseOfTheDevice() {
        TargetSnapshot empty = router.server.targets().require(ROUTER).snapshot();
        var device = new DeviceConfiguration(
                json("{'net:net':{'rule':[{'id':'1'}],'port':[{'name':'a','filter':'1'},{'name':'b','filter':'9'}]}}"),
                List.of());
        ImportPlan plan = ImportPlan.of(device, empty, ImportPlan.places(empty, List.of(Path.parse("/net/port"))));
        BrokenRules broken = empty.served()
                .validator()
                .brokenRules(plan.taken().snapshot(empty).root(), Set.of(), _ -> true);

        assertThat(broken.total()).isEqualTo(2);
        assertThat(plan.dueToPaths(broken))
                .map(one -> one.path().toString())
                .containsExactly("/net/port[name=a]/filter");
    }
}
