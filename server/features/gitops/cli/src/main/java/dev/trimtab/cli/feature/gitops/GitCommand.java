package dev.trimtab.cli.feature.gitops;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.Failures;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.grammar.ShowCommand;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.cli.text.Table;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code git}, {@code git sync} and {@code git key}. */
@Command(
        name = "git",
        description =
                "Shows the repositories with their commits, errors and latched values, and the targets that are not restored.")
final class GitCommand implements Callable<Integer> {
    static final String KEY = "/api/v1/sealing-key";
    private static final String URL = "/api/v1/repositories";
    private static final int SHORT = 10;

    @Mixin
    private final ServerOptions server;

    @Mixin
    private final OutputOptions output;

    private GitCommand(Terminal terminal) {
        server = new ServerOptions(terminal);
        output = new OutputOptions(terminal);
    }

    static CommandLine of(Terminal terminal) {
        return new CommandLine(new GitCommand(terminal))
                .addSubcommand(ShowCommand.of(terminal, GitCommands.REPOSITORIES, "repository", "NAME"))
                .addSubcommand(new Sync(terminal))
                .addSubcommand(new ReleaseCommand(terminal))
                .addSubcommand(new Key(terminal));
    }

    @Override
    public Integer call() throws IOException {
        try (ApiClient api = server.connect()) {
            JsonNode document = api.send(ApiRequest.get(URL)).body();
            JsonNode all = document.path("repositories");
            output.print(
                    document,
                    () -> Stream.concat(
                                    all.isEmpty()
                                            ? Stream.of("no repositories")
                                            : all.valueStream().flatMap(one -> lines(one).stream()),
                                    ReleaseCommand.unrestored(document).stream())
                            .toList());
            return ExitCode.OK;
        }
    }

    private static List<String> lines(JsonNode repository) {
        JsonNode state = repository.path("state");
        String folder = Plain.of(repository.path("folder"));
        List<String> lines = new ArrayList<>(List.of(Plain.of(repository.path("name")) + ": "
                + Plain.of(repository.path("url")) + ", branch " + Plain.of(repository.path("branch"))
                + (repository.path("folder").asText().isEmpty() ? "" : ", folder " + folder)));
        lines.add("  seen     " + commit(state.path("seen-commit"))
                + (state.has("fetched") ? ", at " + Plain.time(state.path("fetched")) : ""));
        if (repository.path("follows").asBoolean()) {
            lines.add("  applied  " + commit(state.path("applied-commit")));
        }
        if (state.has("written-transaction")) {
            lines.add("  written  up to transaction " + Plain.of(state.path("written-transaction")));
        }
        if (state.has("last-error")
                && !state.path("last-error")
                        .asText()
                        .startsWith(state.path("fault").path(0).path("file").asText("\n"))) {
            lines.add("  error    " + Plain.safe(state.path("last-error").asText()));
        }
        state.path("fault").forEach(fault -> lines.add("  error    " + Failures.fault(fault)));
        state.path("not-applied")
                .forEach(place -> lines.add("  not applied, because Trimtab owns it: " + Plain.of(place)));
        if (state.has("latched-leaf")) {
            var table = new Table(List.of("target", "latched leaf", "observed", "in git", "proposal", "alert"));
            state.path("latched-leaf")
                    .forEach(leaf -> table.row(Stream.of("target", "path", "observed", "latched", "proposal", "alert")
                            .map(name -> Plain.safe(leaf.path(name).asText()))
                            .toList()));
            table.lines().forEach(line -> lines.add("  " + line));
        }
        return lines;
    }

    private static String commit(JsonNode id) {
        return id.asText().length() < SHORT ? "nothing" : Plain.safe(id.asText().substring(0, SHORT));
    }

    @Command(
            name = "sync",
            description = "Fetches, applies and writes now. Ends with 1 if the repository has an error then.")
    static final class Sync implements Callable<Integer> {
        @Mixin
        private final ServerOptions server;

        @Mixin
        private final OutputOptions output;

        @Parameters(index = "0", paramLabel = "NAME", description = "the repository")
        private String name = "";

        @Option(
                names = "--accept-rewrite",
                description = "starts over from the branch as it is now: what Git owns and lacks is deleted")
        private boolean acceptRewrite;

        Sync(Terminal terminal) {
            server = new ServerOptions(terminal);
            output = new OutputOptions(terminal);
        }

        @Override
        public Integer call() throws IOException {
            try (ApiClient api = server.connect()) {
                JsonNode repository = api.send(new ApiRequest("POST", URL + "/" + ApiRequest.encode(name) + "/sync")
                                .body(Json.object().put("acceptRewrite", acceptRewrite)))
                        .body();
                output.print(repository, () -> lines(repository));
                return repository.path("state").has("last-error") ? ExitCode.REFUSED : ExitCode.OK;
            }
        }
    }

    @Command(
            name = "key",
            description = "Prints the public key that secrets are sealed to; saves or replaces the sealing key.")
    static final class Key implements Callable<Integer> {
        private final Terminal terminal;

        @Mixin
        private final ServerOptions server;

        @Option(
                names = "--save",
                paramLabel = "FILE",
                description = "writes the sealing key, which a recovery needs, to a new file")
        private @Nullable Path save;

        @Option(
                names = "--load",
                paramLabel = "FILE",
                description = "seals to the key of this file from now on; earlier keys still open")
        private @Nullable Path load;

        @Option(names = "--rotate", description = "the same with a new key")
        private boolean rotate;

        Key(Terminal terminal) {
            this.terminal = terminal;
            server = new ServerOptions(terminal);
        }

        @Override
        public Integer call() throws IOException {
            if (rotate && load != null) {
                throw new WrongInputException("give --load or --rotate, not both");
            }
            if (save != null && Files.exists(save)) {
                throw new WrongInputException("there is a file " + save + " already");
            }
            try (ApiClient api = server.connect()) {
                if (rotate || load != null) {
                    api.send(new ApiRequest("POST", KEY + "/private")
                            .body(load == null ? Json.object() : Json.object().put("sealingKey", terminal.text(load))));
                }
                if (save != null) {
                    String key = api.send(ApiRequest.get(KEY + "/private"))
                            .body()
                            .path("sealingKey")
                            .asText();
                    Files.writeString(createPrivate(save), key);
                } else if (rotate || load != null) {
                    terminal.warn("save the key again with 'trimtab git key --save FILE': a recovery needs every key"
                            + " that the files are sealed to");
                }
                terminal.out()
                        .println(Plain.of(api.send(ApiRequest.get(KEY)).body().path("publicKey")));
                return ExitCode.OK;
            }
        }

        private static Path createPrivate(Path file) throws IOException {
            return file.getFileSystem().supportedFileAttributeViews().contains("posix")
                    ? Files.createFile(
                            file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))
                    : Files.createFile(file);
        }
    }
}
