package dev.trimtab.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ListAndShowTest {
    private static final String AUDIT = "GET /api/v1/audit?limit=100&text=acme";

    @TempDir
    Path folder;

    private ScriptedServer server;

    @BeforeEach
    void start() throws IOException {
        server = new ScriptedServer();
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @ParameterizedTest
    @CsvSource({
        "approvals, approvals, approvals, targets",
        "requests, change-requests, changeRequests, targets",
        "pending, pending-commits, commits, targets"
    })
    void listIsNarrowedToOneTarget(String noun, String resource, String list, String member) {
        server.answer("GET /api/v1/" + resource, 200, """
                {"%s": [{"status": "waiting", "%s": ["lab", "acme"]}, {"status": "waiting", "%s": ["acme-2"]}]}""".formatted(list, member, member));

        assertThat(run(noun + " list -t acme").out()).contains("lab").doesNotContain("acme-2");
        assertThat(run(noun + " -t acme -o json").out()).contains("lab").doesNotContain("acme-2");
        assertThat(run(noun).out()).contains("lab", "acme-2");
    }

    @ParameterizedTest
    @CsvSource({
        "update acme /site, true",
        "read acme, true",
        "confirm commit 'one' of acme, true",
        "destructive effect of acme at core: gone, true",
        "POST /api/v1/targets/acme/drift, true",
        "GET /aether/v2.1.x/acme/site, true",
        "create system /system/targets/target[name=acme], true",
        "update acme-2 /site, false",
        "update lab /site[site-id=acme], false",
        "PATCH /api/v1/users/acme, false"
    })
    void auditFindsTheTargetAndNotItsNamesakes(String what, boolean isFound) {
        server.answer(AUDIT, 200, "{\"events\": [{\"what\": [\"" + what + "\"]}]}");

        assertThat(run("audit -t acme").out().contains(what)).isEqualTo(isFound);
    }

    @Test
    void auditReadsPagesUntilItHasEnough() {
        server.answer(AUDIT, 200, """
                {"events": [{"what": ["update acme /a"]}, {"what": ["update acme-2 /b"]}], "next": 7}""");
        server.answer(AUDIT.replace("?", "?before=7&"), 200, """
                {"events": [{"what": ["update acme /c"]}, {"what": ["update acme /d"]}], "next": 3}""");

        assertThat(run("audit list -t acme --limit 2 -o json").out())
                .contains("/a", "/c")
                .doesNotContain("/b", "/d", "next");
    }

    @Test
    void modelWithoutAVersionIsTheNewest() {
        server.answer("GET /api/v1/models", 200, """
                {"models": [{"name": "a", "version": "1.10.0"}, {"name": "a", "version": "1.9.0"}, {"name": "b", "version": "2.0.0"}]}""");
        server.answer("GET /api/v1/models/a/1.10.0", 200, "{\"title\": \"Newest\"}");

        assertThat(run("model show a").out()).contains("Newest");
        assertThat(run("model show c").err()).contains("there is no model 'c'");
    }

    @Test
    void requestIsShownWithItsWarnings() {
        server.answer("GET /api/v1/change-requests/7", 200, """
                {"created": "2026-11-21T10:00:00Z", "warnings": ["No known approver"]}""");

        assertThat(run("requests show 7").out()).contains("warning   No known approver");
    }

    private CommandRun run(String line) {
        return server.run(folder, line);
    }
}
