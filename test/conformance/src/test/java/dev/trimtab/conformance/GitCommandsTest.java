package dev.trimtab.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.fixtures.demo.Clients;
import dev.trimtab.fixtures.device.DeviceModel;
import dev.trimtab.fixtures.device.SimulatedDevice;
import dev.trimtab.fixtures.git.GitRemote;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands for configuration in Git, as processes. */
@Needs(onPath = "git")
class GitCommandsTest {
    private static final String SECRET = "/bundle[name=b]/release[name=r]/value[path=key]/secret";

    @TempDir
    private Path folder;

    private Program trimtab() {
        return Program.trimtab()
                .in(Map.of("TRIMTAB_SESSION", folder.resolve("session.json").toString()));
    }

    private AcmeServer server(String name) {
        AcmeServer server = AcmeServer.startEmpty(folder.resolve(name));
        assertThat(trimtab()
                        .runWithInput(
                                server.password() + "\n",
                                "login",
                                "--server",
                                "http://127.0.0.1:" + server.restPort(),
                                "--user",
                                "admin")
                        .exit())
                .isZero();
        return server;
    }

    private String run(int exit, String... arguments) {
        Program.Outcome outcome = trimtab().run(arguments);
        assertThat(outcome.exit()).as("%s", outcome).isEqualTo(exit);
        return outcome.out() + outcome.err();
    }

    /** As following names them. */
    private void linkAndSubmoduleAreNamed(GitRemote git) throws IOException {
        String files = git.work().toString();
        Path charts = git.work().resolve("edge/chart");
        Path moved = Files.move(charts, git.work().resolve("_charts"));
        Files.createSymbolicLink(charts, Path.of("../_charts"));
        assertThat(run(1, "plan", files)).contains("edge/chart", "symbolic link");
        Files.delete(charts);

        Files.createDirectory(charts);
        Path modules = Files.writeString(git.work().resolve(".gitmodules"), "[submodule \"c\"]\n\tpath = edge/chart\n");
        assertThat(run(1, "plan", files, "--prune")).contains("edge/chart", "submodule");
        Files.delete(modules);
        Files.delete(charts);
        Files.move(moved, charts);
    }

    @Test
    void aValuesFileIsPlannedAndExportedAsItIs() throws IOException {
        String leaf = "/bundle[name=b]/release[name=r]/values-yaml";
        String text = "\uFEFF# Größe \r\nreplicas: 1\n\n";
        Path config = folder.resolve("config");
        String plan = folder.resolve("change.plan").toString();
        for (Map.Entry<String, String> file : Map.of(
                        "system/system/targets/target/edge.yaml", "{name: edge, model: lifecycle, version: 1.0.0}",
                        "edge/chart/c.yaml", "{name: c, repository: 'oci://registry.example.org/c'}",
                        "edge/bundle/b.yaml",
                                "{name: b, release: [{name: r, chart: c, values-yaml: {file: _files/values.txt}}]}",
                        "edge/_files/values.txt", text,
                        "edge/_files/unused.yaml", "[")
                .entrySet()) {
            Files.createDirectories(config.resolve(file.getKey()).getParent());
            Files.writeString(config.resolve(file.getKey()), file.getValue());
        }
        Path values = config.resolve("edge/_files/values.txt");
        try (var _ = server("first")) {
            run(0, "plan", config.toString(), "--out", plan);
            run(0, "apply", "--plan", plan);
            assertThat(run(0, "get", "-t", "edge", leaf)).contains("replicas: 1");

            Files.write(values, new byte[] {(byte) 0xF6});
            assertThat(run(1, "plan", config.toString())).contains("edge/_files/values.txt", "not UTF-8");
            Files.delete(values);
            Files.createSymbolicLink(values, Path.of("unused.yaml"));
            assertThat(run(1, "export", config.toString())).contains("edge/_files/values.txt", "symbolic link");
            Files.delete(values);
            Files.writeString(values, "old: true");

            assertThat(run(0, "export", config.toString(), "-t", "edge")).doesNotContain("_files");
            assertThat(Files.readString(values)).isEqualTo(text);
            assertThat(config.resolve("edge/bundle/b.yaml")).content().contains("{file: _files/values.txt}");
        }
    }

    @Test
    void applyOfARevertGivesTheDeviceItsValueBack() throws IOException {
        String plan = folder.resolve("change.plan").toString();
        try (var git = new GitRemote(folder.resolve("git"));
                var device = SimulatedDevice.start();
                var server = server("first");
                var clients = new Clients(server.restPort(), server.gnmiPort(), server.password())) {
            device.configure("leaf", "/system/hostname", "\"theirs\"");
            clients.rest("PUT", "/api/v1/models/device/1.0.0", new DeviceModel().upload(), "");
            clients.set(
                    "system",
                    "/system/targets/target[name=leaf]",
                    "{\"model\": \"device\", \"version\": \"1.0.0\", \"connection\": {\"address\": \"127.0.0.1\", \"port\": "
                            + device.port() + ", \"tls\": false}}");
            clients.set("leaf", "/interfaces/interface[name=eth0]/mtu", "1400");
            run(0, "export", git.work().toString(), "-t", "leaf");
            git.push("a port");
            clients.set("leaf", "/system/hostname", "\"ours\"");
            run(0, "export", git.work().toString(), "-t", "leaf");
            git.push("a name");
            git.git("revert", "--no-edit", "HEAD");

            assertThat(run(0, "plan", git.work().toString(), "--prune", "--out", plan))
                    .contains("\"theirs\" returns");
            run(0, "apply", "--plan", plan, "--wait", "60");

            assertThat(device.configuration("leaf").orElseThrow()).contains("theirs");
        }
    }

    @Test
    void fromAPlanToARecovery() throws IOException {
        String plan = folder.resolve("change.plan").toString();
        String key = folder.resolve("sealing.key").toString();
        try (var git = new GitRemote(folder.resolve("git"))) {
            String files = git.work().toString();
            String url = git.http();
            try (var _ = server("first")) {
                String publicKey = run(0, "git", "key", "--save", key).strip();
                String sealed = trimtab()
                        .runWithInput("hunter2\n", "seal", "-t", "edge", SECRET, "--public-key", publicKey)
                        .out()
                        .strip();
                git.write(
                        "system/system/targets/target/edge.yaml", "{name: edge, model: lifecycle, version: 1.0.0}",
                        "edge/chart/c.yaml", "{name: c, repository: 'oci://registry.example.org/c'}",
                        "edge/bundle/b.yaml",
                                "{name: b, release: [{name: r, chart: c, value: [{path: key, secret: '" + sealed
                                        + "'}]}]}");

                assertThat(run(4, "plan", files, "--exit-code", "--out", plan))
                        .contains("+ /chart[name=c]/repository")
                        .doesNotContain("hunter2");
                assertThat(Path.of(plan)).content().doesNotContain("hunter2");
                run(0, "apply", "--plan", plan);
                assertThat(run(1, "apply", "--plan", plan)).contains("stale");

                git.write("edge/chart/gone.yaml", "name: gone", "edge/notes.yaml", "mine: true");
                assertThat(run(0, "export", files)).contains("edge/notes.yaml does not belong to any entry");
                assertThat(git.work().resolve("edge/chart/gone.yaml")).doesNotExist();
                assertThat(git.work().resolve("edge/bundle/b.yaml")).content().contains(sealed);
                Files.delete(git.work().resolve("edge/notes.yaml"));
                run(0, "plan", files, "--exit-code", "--prune");

                git.push("first");
                linkAndSubmoduleAreNamed(git);
                assertThat(run(0, "git", "key", "--rotate")).contains("save the key again");
                run(
                        0,
                        "set",
                        "-t",
                        "system",
                        "/system/git/repository[name=main]",
                        "{\"url\": \"" + url + "\", \"target\": [\"edge\"], \"follow\": {\"role\": \"operator\"}}");
                assertThat(run(0, "git", "sync", "main"))
                        .contains("applied  " + git.git("rev-parse", "HEAD").substring(0, 10));
                assertThat(run(0, "authority", "-t", "edge", "/chart")).containsPattern("git +edge/chart/c.yaml");
            }
            try (var _ = server("second")) {
                assertThat(run(0, "recover", url, "--sealing-key", key))
                        .contains("restored edge, system", "does not come back");
                assertThat(run(1, "git", "release", "edge")).contains("does not wait for a release");
                assertThat(run(0, "get", "-t", "edge", SECRET)).contains("hunter2");
            }
        }
    }
}
