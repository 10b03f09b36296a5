package dev.trimtab.cli.feature.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.CommandRun;
import dev.trimtab.cli.ScriptedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command {@code services}. In JSON, {@code '} stands for {@code "}. */
class ServicesTest {
    private static final String COMMIT = "POST /api/v1/transactions";
    private static final String INSTANCES = "GET /api/v1/services/net/instances?";

    @TempDir
    Path folder;

    private ScriptedServer server;
    private Path service;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer();
        answer(
                "GET /api/v1/services",
                200,
                "{'services':[{'name':'net','model':'nets','version':'1.0.0','offers':[{'target':'acme-nets'}]}]}");
        answer(COMMIT, 201, "{'transaction':7}");
        answer(COMMIT + "?dry-run=true", 200, "{}");
        service = Files.createDirectory(folder.resolve("net"));
        Files.writeString(service.resolve("template.yaml"), "model: nets\nversion: 2.0.0\n");
        Files.writeString(service.resolve("nets.yang"), "module nets {}");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private void answer(String line, int status, String body) {
        server.answer(line, status, body.replace('\'', '"'));
    }

    private CommandRun run(String line) {
        return new CommandRun.Place(folder).run(("services " + line + " --server " + server.url()).split(" ", -1));
    }

    private String sent() {
        return server.last().body().replace('"', '\'');
    }

    @Test
    void newVersionMigratesTheOffersAndKeepsTheSettings() {
        assertThat(run("add " + service).code()).isZero();
        assertThat(sent())
                .contains("model[name=nets][version=2.0.0]", "target[name=acme-nets]','value':{'version':'2.0.0'}")
                .doesNotContain("role", "shared");
    }

    @Test
    void onlyATemplateGoesOutInWaves() throws IOException {
        assertThat(run("add --rollout " + service).err()).contains("only the template goes out in waves");

        Files.writeString(service.resolve("template.yaml"), "model: nets\nversion: 1.0.0\n");
        answer("POST /api/v1/rollouts/templates", 201, "{'id':'a1','kind':'template','status':'completed'}");
        assertThat(run("add --rollout " + service).code()).isZero();
        assertThat(sent()).contains("'service':'net'", "version: 1.0.0");
        assertThat(server.lines()).doesNotContain(COMMIT);
    }

    @Test
    void severalServicesAreOneTransaction() throws IOException {
        Path upper = Files.createDirectory(folder.resolve("campus"));
        Files.copy(service.resolve("template.yaml"), upper.resolve("template.yaml"));

        assertThat(run("add " + service + " " + service).err()).contains("two folders have the name net");
        assertThat(run("add --role operator " + service + " " + upper).code()).isZero();
        assertThat(sent()).contains("service[name=net]", "service[name=campus]");
    }

    @Test
    void newVersionLosesValuesOnlyIfThatIsAllowed() {
        answer(
                COMMIT + "?dry-run=true",
                200,
                "{'targets':[{'target':'acme-nets','migrated':{'notes':[{'from':'/net/mtu'}]}}]}");
        assertThat(run("add " + service).err()).contains("/net/mtu of target acme-nets", "--allow-loss");
        assertThat(server.lines()).doesNotContain(COMMIT);
        assertThat(run("add --allow-loss " + service).code()).isZero();
    }

    @Test
    void faultOfTheTemplateHasFileAndLine() {
        answer(
                COMMIT,
                422,
                "{'violations':[{'path':'/system/services/service[name=net]/template','message':'line 3: wrong'}]}");
        assertThat(run("add " + service).err()).contains(service.resolve("template.yaml") + ", line 3: wrong");
    }

    @Test
    void onlyANewOfferGetsTheDefaultGroups() {
        run("offer net --enterprise globex --label vlans=1..9");
        assertThat(sent())
                .contains(
                        "'create'",
                        "'name':'vlans','value':'1..9'",
                        "['enterprise-administrator@globex','operator@globex']");
        run("offer net --enterprise acme --label vlans=1..9");
        assertThat(sent()).contains("'update'").doesNotContain("binding");
    }

    @Test
    void detailsComeBelowTheTable() {
        answer(
                INSTANCES + "limit=1000",
                200,
                "{'instances':[{'target':'t','path':'/one','status':'refused','details':['It is mtu.']}]}");
        assertThat(run("instances").out()).contains("/one of target t: It is mtu.");
    }

    @Test
    void instancesComeFromAllPages() {
        answer(INSTANCES + "limit=1000", 200, "{'instances':[{'path':'/one','status':'pending'}],'next':'x'}");
        answer(INSTANCES + "after=x&limit=1000", 200, "{'instances':[{'path':'/two'}]}");
        assertThat(run("instances").out()).containsSubsequence("/one", "pending", "/two");
    }

    @ParameterizedTest
    @CsvSource({
        "remove absent",
        "offer net --enterprise a --label enterprise=b",
        "instances -t absent",
        "suspend -t acme-nets /absent",
        "add absent --role operator"
    })
    void wrongNamesChangeNothing(String line) {
        answer(INSTANCES + "path=%2Fabsent&target=acme-nets", 200, "{'instances':[]}");
        assertThat(run(line).code()).isEqualTo(2);
        assertThat(server.lines()).allMatch(request -> request.startsWith("GET"));
    }

    @Test
    void theMovesOfAFolderGoIntoItsModel() throws IOException {
        Files.writeString(service.resolve("migration.yaml"), "- {from-version: 1.0.0, from: /net/mtu, to: /net/size}");
        assertThat(run("add " + service).code()).isZero();
        assertThat(sent()).contains("'move':[{'from-version':'1.0.0','from':'/net/mtu','to':'/net/size'}]");
        Files.writeString(service.resolve("migration.yaml"), "from: /net/mtu");
        assertThat(run("add " + service).err()).contains("migration.yaml, line 1: it must be a list");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {from-version: 1.0.0, from: /net/a, too: /net/b}    | an item has
            {from-version: 1.0.0, from: net/a, to: /net/b}      | must be a path
            {from-version: [1], from: /net/a, to: /net/b}       | must be a version
            {from-version: 1.0.0, from: /net/mtu, to: /net/b}   | is moved twice
            {from-version: 1.0.0, from: /net/mtu2, to: /net/b}  | has no configuration node
            """)
    void faultOfAMoveHasFileAndLine(String item, String cause) throws IOException {
        answer(
                COMMIT + "?dry-run=true",
                409,
                "{'detail':'the migration from nets 1.0.0 to nets 2.0.0 is wrong: nets 1.0.0 has no configuration node mtu2 of /net/mtu2'}");
        Files.writeString(
                service.resolve("migration.yaml"), "- {from-version: 1.0.0, from: /net/mtu, to: /net/size}\n- " + item);
        assertThat(run("add " + service).err()).contains("migration.yaml, line 2: ", cause);
    }

    @Test
    void aDryRunPrintsTransfersAndWarnings() {
        answer(
                COMMIT + "?dry-run=true",
                200,
                "{'targets':[],'warnings':['no target'],'transfers':[{'kind':'adopt','target':'r','path':'/mtu','value':'9'}]}");
        var result = run("add --dry-run " + service);
        assertThat(result.out()).contains("r: would adopt /mtu = 9");
        assertThat(result.err()).contains("no target");
    }
}
