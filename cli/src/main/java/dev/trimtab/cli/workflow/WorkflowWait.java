package dev.trimtab.cli.workflow;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Option;

/** Waiting for an instance of a workflow. */
final class WorkflowWait {
    @Option(
            names = "--wait",
            paramLabel = "SECONDS",
            description = "waits up to so long until it has ended, has failed or asks somebody;"
                    + " ends with 0 only if it is completed")
    private int seconds;

    /** How the instance stands then. */
    JsonNode until(JsonNode instance, ApiClient api) throws IOException {
        JsonNode present = instance;
        Instant end = Instant.now().plus(Duration.ofSeconds(seconds));
        while (isBusy(present) && Instant.now().isBefore(end)) {
            try {
                TimeUnit.SECONDS.sleep(1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return present;
            }
            present = api.send(ApiRequest.get(
                            WorkflowsShowCommand.url(instance.path("id").asText())))
                    .body();
        }
        return present;
    }

    private static boolean isBusy(JsonNode instance) {
        return instance.path("status").asText().equals("running")
                && !instance.path("waiting").has("question");
    }

    int exitCode(JsonNode instance) {
        return seconds == 0 ? ExitCode.OK : verdict(instance);
    }

    /** The exit code for where an instance, or a dry run, has got to. */
    static int verdict(JsonNode run) {
        return switch (run.path("status").asText()) {
            case "completed" -> ExitCode.OK;
            case "running" -> ExitCode.NO_VERDICT;
            default -> ExitCode.REFUSED;
        };
    }
}
