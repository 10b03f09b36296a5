package dev.trimtab.cli.feature.rollouts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.cli.CommandRun;
import dev.trimtab.cli.ScriptedServer;
import dev.trimtab.cli.Spellings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RolloutCommandsTest {
    @TempDir
    Path folder;

    @Test
    void bothSpellingsSendTheSameRequest() throws IOException {
        Spellings.assertSameRequests(folder, "rollout status web", "rollouts show web");
    }

    @Test
    void undoShowsItsWavesAndStartsOnlyWhenAgreed() throws IOException {
        try (var server = new ScriptedServer()) {
            server.answer("GET /api/v1/rollouts?deployment=a1&limit=1000", 200, "{\"total\": 0, \"rollouts\": []}");
            server.answer("POST /api/v1/rollouts/a1/undo/preview", 200, """
    {"waves": [{"name": "rest", "targets": ["b"]}, {"name": "first", "targets": ["a"]}],
     "change": {"changed": true, "targets": [], "groups": [{"edit": {"path": "/vlans"}, "count": 2, "targets": ["a", "b"],
       "removed": [30], "summary": "Remove 30 from VLANs on 2 targets"}]}}""");
            server.answer(
                    "POST /api/v1/rollouts/a1/undo",
                    201,
                    "{\"id\": \"b2\", \"kind\": \"change\", \"undoes\": \"a1\", \"status\": \"completed\"}");
            Function<String, CommandRun> undo = option ->
                    new CommandRun.Place(folder).run("rollouts", "undo", "--server", server.url(), "a1", option);

            assertThat(undo.apply("--dry-run"))
                    .isEqualTo(new CommandRun(
                            0,
                            "wave rest: b\nwave first: a\nRemove 30 from VLANs on 2 targets (a, b)\n- /vlans: 30\n",
                            ""));
            assertThat(undo.apply("--detach").code()).isNotZero();
            assertThat(server.lines()).doesNotContain("POST /api/v1/rollouts/a1/undo");
            assertThat(undo.apply("--yes").out()).contains("it undoes rollout a1");
        }
    }

    @Test
    void lastLineSaysWhatWasNotWatched() throws IOException {
        try (var server = new ScriptedServer()) {
            server.answer("GET /api/v1/rollouts?deployment=a1&limit=1000", 200, "{\"total\": 0, \"rollouts\": []}");
            server.answer("GET /api/v1/rollouts/a1", 200, """
    {"id": "a1", "kind": "change", "status": "catching-up",
     "waves": [{"name": "all", "status": "done", "clusters": [{"name": "r1", "standing": "ready"}, {"name": "r2", "standing": "absent"},
       {"name": "r3", "standing": "failed"}]}],
     "verification": {"transaction": 9, "outcome": "passed",
     "totals": [], "differences": [], "unwatched": [], "blindSpots": ["nothing under /qos is watched"],
     "created": [{"target": "r1", "what": "Ports up", "path": "/port[name=e9]", "state": "down"}]}}""");

            CommandRun run =
                    new CommandRun.Place(folder).run("rollouts", "show", "--server", server.url(), "a1", "--follow");

            assertThat(run.code()).isZero();
            assertThat(run.out())
                    .containsPattern("e9] +r1 +down")
                    .endsWith(
                            "the verification of transaction 9: passed, but the change has failed at r3, and nothing under /qos is watched, and it does not cover r2\n");
        }
    }

    @Test
    void deploymentsAreCompleted() throws IOException {
        try (var server = new ScriptedServer()) {
            server.answer("GET /api/v1/targets/edge/data?depth=1&path=%2Fdeployment", 200, "[{\"name\": \"web\"}]");

            CommandRun run = new CommandRun.Place(folder)
                    .run("complete", "--server", server.url(), "--", "trimtab rollout start -t edge w");

            assertThat(run.out()).isEqualTo("web\n");
        }
    }

    @Test
    void changeWithTheOptionIsStartedAsARollout() throws IOException {
        try (var server = new ScriptedServer()) {
            String started =
                    "{\"id\": \"a1\", \"kind\": \"change\", \"title\": \"delete /motd\", \"status\": \"completed\"}";
            server.answer("POST /api/v1/rollouts/changes", 201, started);
            server.answer("POST /api/v1/rollouts/changes?policy=careful", 201, started);
            Function<String, CommandRun> delete = rest ->
                    new CommandRun.Place(folder).run(("delete --server " + server.url() + " " + rest).split(" ", -1));

            assertThat(delete.apply("-l a=b --rollout /motd").out()).contains("rollout a1: delete /motd", "completed");
            assertThat(server.last().body()).contains("\"selector\":\"a=b\"", "/motd");
            assertThat(delete.apply("-l a=b /motd --rollout=careful --detach").code())
                    .isZero();
            assertThat(delete.apply("-l a=b /motd --rollout --wait 5").err()).contains("--rollout cannot be used with");
            assertThat(delete.apply("-t one /motd --rollout").err()).contains("--selector");
            assertThat(delete.apply("-l a=b /motd --detach").err()).contains("--detach needs --rollout");
            assertThat(server.lines())
                    .containsExactly("POST /api/v1/rollouts/changes", "POST /api/v1/rollouts/changes?policy=careful");
        }
    }

    @Test
    void undoThatHasNotReachedAMemberDoesNotSucceed() throws IOException {
        try (var server = new ScriptedServer()) {
            server.answer("GET /api/v1/rollouts?deployment=a1&limit=1000", 200, "{\"total\": 0, \"rollouts\": []}");
            server.answer("POST /api/v1/rollouts/a1/undo/preview", 200, """
                {"waves": [], "change": {"changed": true, "targets": []}}""");
            server.answer("POST /api/v1/rollouts/a1/undo", 201, """
                {"id": "b2", "kind": "change", "undoes": "a1", "status": "completed", "partial": true}""");

            CommandRun run = new CommandRun.Place(folder).run("rollouts", "undo", "--server", server.url(), "a1", "-y");

            assertThat(run.code()).isEqualTo(3);
            assertThat(run.out()).contains("partly undone");
        }
    }

    @Test
    void resumedRollbackEndsWithItsNewVerdict() throws IOException {
        try (var server = new ScriptedServer()) {
            String rollout = """
                {"id": "a1", "kind": "change", "status": "%s",
                 "verification": {"transaction": 9, "outcome": "%s", "totals": [], "differences": [], "unwatched": []}}""";
            server.answer("GET /api/v1/rollouts?deployment=a1&limit=1000", 200, "{\"total\": 0, \"rollouts\": []}");
            server.answer("POST /api/v1/rollouts/a1/resume", 200, rollout.formatted("going-back", "failed"));
            server.answer("GET /api/v1/rollouts/a1", 200, rollout.formatted("rolled-back", "recovered"));

            CommandRun run = new CommandRun.Place(folder).run("rollouts", "resume", "--server", server.url(), "a1");

            assertThat(run.code()).isEqualTo(5);
            assertThat(run.out()).contains("undone, and recovered").doesNotContain("failed");
        }
    }
}
