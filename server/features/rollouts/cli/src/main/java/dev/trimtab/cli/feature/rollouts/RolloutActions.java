package dev.trimtab.cli.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.ServerOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.Json;
import dev.trimtab.client.WrongInputException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands about one rollout. */
final class RolloutActions {
    private RolloutActions() {}

    /** Finds the rollout, acts, and shows how it stands. */
    abstract static class Action implements Callable<Integer> {
        @Mixin
        private final ServerOptions server;

        @Parameters(
                index = "0",
                paramLabel = "ROLLOUT",
                description = "a deployment, for its newest rollout, or the id of a rollout")
        private String name = "";

        @Option(
                names = {"-t", "--target"},
                paramLabel = "TARGET",
                description = "needed if several targets have such a deployment")
        private @Nullable String target;

        @Option(
                names = "--follow",
                description = "shows the progress until the rollout ends; the exit code is 0 only if it succeeds")
        private boolean follow;

        @Mixin
        private final OutputOptions output;

        Action(Terminal terminal) {
            server = new ServerOptions(terminal);
            output = new OutputOptions(terminal);
        }

        abstract ApiRequest request(String url);

        @Override
        public Integer call() throws IOException {
            try (ApiClient api = server.connect()) {
                JsonNode rollout =
                        api.send(request(RolloutCommand.URL + "/" + id(api))).body();
                if (follow) {
                    return new RolloutFollower(api, output).follow(rollout);
                }
                output.print(rollout, () -> RolloutText.details(rollout));
                return ExitCode.OK;
            }
        }

        private String id(ApiClient api) {
            ApiRequest request =
                    ApiRequest.get(RolloutCommand.URL).query("deployment", name).query("limit", "1000");
            JsonNode found = api.send(target == null ? request : request.query("target", target))
                    .body()
                    .path("rollouts");
            List<String> targets = found.findValuesAsText("target").stream()
                    .distinct()
                    .sorted()
                    .toList();
            if (targets.size() > 1) {
                throw new WrongInputException("the targets " + String.join(", ", targets) + " have rollouts of '" + name
                        + "'; name one with --target");
            }
            if (found.isEmpty() && !name.matches("[0-9a-z][0-9a-z.-]*")) {
                throw new WrongInputException("there is no rollout of '" + name + "'; 'trimtab rollouts' lists them");
            }
            return found.path(0).path("id").asText(name);
        }
    }

    @Command(name = "show", aliases = "status", description = "Shows a rollout with its waves and clusters.")
    static final class Status extends Action {
        Status(Terminal terminal) {
            super(terminal);
        }

        @Override
        ApiRequest request(String url) {
            return ApiRequest.get(url);
        }
    }

    @Command(name = "pause", description = "Keeps a rollout from changing anything until it is resumed.")
    static final class Pause extends Action {
        @Option(
                names = {"-m", "--reason"},
                required = true,
                paramLabel = "WHY",
                description = "shown with the rollout")
        private String reason = "";

        Pause(Terminal terminal) {
            super(terminal);
        }

        @Override
        ApiRequest request(String url) {
            return new ApiRequest("POST", url + "/pause").body(Json.object().put("reason", reason));
        }
    }

    @Command(name = "resume", description = "Lets a rollout go on that is paused or has failed.")
    static final class Resume extends Action {
        Resume(Terminal terminal) {
            super(terminal);
        }

        @Override
        ApiRequest request(String url) {
            return new ApiRequest("POST", url + "/resume");
        }
    }

    @Command(name = "abort", description = "Ends a rollout, and gives its clusters their earlier versions.")
    static final class Abort extends Action {
        @Option(
                names = {"-m", "--reason"},
                required = true,
                paramLabel = "WHY",
                description = "shown with the rollout")
        private String reason = "";

        @Option(names = "--keep", description = "leaves every cluster at the version that it has")
        private boolean keep;

        Abort(Terminal terminal) {
            super(terminal);
        }

        @Override
        ApiRequest request(String url) {
            return new ApiRequest("POST", url + "/abort")
                    .body(Json.object().put("reason", reason).put("goBack", !keep));
        }
    }
}
