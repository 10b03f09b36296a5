package dev.trimtab.cli.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.ApiRequest;
import dev.trimtab.client.NoAnswerException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Polls a rollout and prints a line for each change. It outlasts a restart of the server. */
record RolloutFollower(ApiClient api, OutputOptions output) {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration SILENCE_MAX = Duration.ofMinutes(2);
    private static final Set<String> UNDER_WAY = Set.of("running", "paused", "going-back");

    /** Gives the exit code. A rollout that only waits for skipped clusters has succeeded. */
    int follow(JsonNode start) {
        JsonNode rollout = start;
        String shown = "";
        Instant answered = Instant.now();
        output.printOneOfMany(start, () -> List.of(RolloutText.title(start)));
        while (UNDER_WAY.contains(rollout.path("status").asText())) {
            String line = RolloutText.progress(rollout);
            if (!line.equals(shown) && rollout.path("waveCount").asInt() > 0) {
                output.printOneOfMany(rollout, () -> List.of(line));
                shown = line;
            }
            try {
                Thread.sleep(POLL);
                rollout = api.send(ApiRequest.get(
                                RolloutCommand.URL + "/" + start.path("id").asText()))
                        .body();
                answered = Instant.now();
            } catch (NoAnswerException e) {
                if (Instant.now().isAfter(answered.plus(SILENCE_MAX))) {
                    throw e;
                }
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return ExitCode.NO_VERDICT;
            }
        }
        JsonNode end = rollout;
        output.printOneOfMany(
                end,
                () -> Stream.concat(Stream.of(""), RolloutText.details(end).stream())
                        .toList());
        return Set.of("completed", "catching-up").contains(end.path("status").asText())
                ? ExitCode.OK
                : ExitCode.REFUSED;
    }
}
