package dev.trimtab.cli.feature.loops;

import dev.trimtab.cli.client.ResourceUrls;
import dev.trimtab.cli.common.ChangeOptions;
import dev.trimtab.cli.common.ChangeOutput;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.Paths;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The commands that steer a loop. */
final class LoopActions {
    private LoopActions() {}

    /** One that makes a transaction. */
    abstract static class Changing implements Callable<Integer> {
        @Mixin
        private final ServerOptions server;

        @Mixin
        private final ChangeOptions options = new ChangeOptions();

        @Mixin
        private final ChangeOutput output;

        Changing(Terminal terminal) {
            server = new ServerOptions(terminal);
            output = new ChangeOutput(terminal);
        }

        abstract ApiRequest request();

        @Override
        public Integer call() throws IOException {
            try (ApiClient api = server.connect()) {
                return output.print(api.send(options.apply(request())), options);
            }
        }
    }

    abstract static class SettingMode extends Changing {
        @Parameters(index = "0", paramLabel = "LOOP", description = "the name of its service account")
        private String name = "";

        private final String mode;

        SettingMode(Terminal terminal, String mode) {
            super(terminal);
            this.mode = mode;
        }

        @Override
        ApiRequest request() {
            return new ApiRequest("PATCH", ResourceUrls.target("system") + "/data")
                    .query("path", "/system/loops" + Paths.entry("loop", "name", name))
                    .body(Json.object().put("mode", mode));
        }
    }

    @Command(name = "pause", description = "Refuses all of a loop's changes.")
    static final class Pause extends SettingMode {
        Pause(Terminal terminal) {
            super(terminal, "paused");
        }
    }

    @Command(name = "propose", description = "Lets a loop's changes wait for a reviewer.")
    static final class Propose extends SettingMode {
        Propose(Terminal terminal) {
            super(terminal, "propose");
        }
    }

    @Command(name = "resume", description = "Lets a loop commit its changes.")
    static final class Resume extends SettingMode {
        Resume(Terminal terminal) {
            super(terminal, "active");
        }
    }

    @Command(name = "commit", description = "Commits a proposal in your name.")
    static final class Commit extends Changing {
        @Parameters(index = "0", paramLabel = "ID", description = "the proposal; 'loops show' lists them")
        private String id = "";

        Commit(Terminal terminal) {
            super(terminal);
        }

        @Override
        ApiRequest request() {
            return new ApiRequest("POST", "/api/v1/change-sets/" + ApiRequest.encode(id) + "/commit");
        }
    }

    @Command(name = "discard", description = "Discards a proposal.")
    static final class Discard implements Callable<Integer> {
        @Mixin
        private final ServerOptions server;

        @Parameters(index = "0", paramLabel = "ID", description = "the proposal; 'loops show' lists them")
        private String id = "";

        private final Terminal terminal;

        Discard(Terminal terminal) {
            this.terminal = terminal;
            server = new ServerOptions(terminal);
        }

        @Override
        public Integer call() throws IOException {
            try (ApiClient api = server.connect()) {
                api.send(new ApiRequest("DELETE", "/api/v1/change-sets/" + ApiRequest.encode(id)));
                terminal.out().println("proposal " + Plain.safe(id) + " is discarded");
                return ExitCode.OK;
            }
        }
    }

    @Command(name = "release", description = "Ends the back-offs that people's changes have put on a loop.")
    static final class Release implements Callable<Integer> {
        @Mixin
        private final ServerOptions server;

        @Parameters(index = "0", paramLabel = "LOOP", description = "the name of its service account")
        private String name = "";

        private final Terminal terminal;

        Release(Terminal terminal) {
            this.terminal = terminal;
            server = new ServerOptions(terminal);
        }

        @Override
        public Integer call() throws IOException {
            try (ApiClient api = server.connect()) {
                api.send(new ApiRequest("POST", LoopsCommand.url(name) + "/release"));
                terminal.out().println("loop " + Plain.safe(name) + " has no back-offs");
                return ExitCode.OK;
            }
        }
    }
}
