package dev.trimtab.cli.config;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.cli.client.Call;
import dev.trimtab.cli.common.ExitCode;
import dev.trimtab.cli.common.OutputOptions;
import dev.trimtab.cli.common.Terminal;
import dev.trimtab.cli.text.Outline;
import dev.trimtab.cli.text.Plain;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.Json;
import dev.trimtab.client.RefusedException;
import java.net.HttpURLConnection;
import java.util.Set;
import java.util.function.Function;

/** Prints the answers of {@code get}, for one target or for many. */
record TargetReads(ApiClient api, Function<String, Call<?, ?>> request, Terminal terminal, OutputOptions output) {
    int print(String target) {
        JsonNode data = read(target, "");
        output.print(data, () -> Outline.lines(data));
        return ExitCode.OK;
    }

    /** Prints one object with a member for each target. A target without the node fails the command only if no target has it. */
    int printAll(Set<String> targets) {
        ObjectNode all = Json.object();
        int exitCode = ExitCode.OK;
        for (String target : targets) {
            try {
                all.set(target, read(target, target + ": "));
            } catch (RefusedException e) {
                terminal.warn(Plain.line("{}: {}", target, e.problem().detail()));
                if (e.problem().status() != HttpURLConnection.HTTP_NOT_FOUND) {
                    exitCode = Math.max(exitCode, e.problem().undecided() ? ExitCode.NO_VERDICT : ExitCode.REFUSED);
                }
            }
        }
        output.print(all, () -> Outline.lines(all));
        return all.isEmpty() && exitCode == ExitCode.OK ? ExitCode.REFUSED : exitCode;
    }

    private JsonNode read(String target, String prefix) {
        var answer = api.send(request.apply(target).request());
        answer.headers().allValues("Trimtab-Warning").forEach(warning -> terminal.warn(Plain.of(prefix + warning)));
        return answer.body();
    }
}
