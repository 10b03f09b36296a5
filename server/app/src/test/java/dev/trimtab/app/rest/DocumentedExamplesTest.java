package dev.trimtab.app.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.testing.Needs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whoever copies the examples of docs/reference/rest.md into a shell, in their order, gets the answers that stand there. */
@Needs(onPath = "curl")
final class DocumentedExamplesTest {
    private static final Path DOCUMENT = Path.of("../../docs/reference/rest.md");
    /** Commands, and the JSON that may come right after them. */
    private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```sh\\n(.*?)^```\\n(?:```json\\n(.*?)^```\\n)?");

    private static final String CURL_THAT_FAILS = "set -eu\ncurl() { command curl -sS --fail-with-body \"$@\"; }\n";

    @Test
    void examplesOfRestWork(@TempDir Path folder) throws Exception {
        Matcher example = EXAMPLE.matcher(Files.readString(DOCUMENT));
        int count = 0;
        try (var rest = AllFeatures.rest(folder)) {
            for (; example.find(); count++) {
                String commands = example.group(1)
                        .replace("http://127.0.0.1:8080", rest.uri("").toString())
                        .replace("admin:PASSWORD", "'" + RestFixture.SIGN_IN + "'");

                String answer = run(CURL_THAT_FAILS + commands);

                if (example.group(2) != null) {
                    JsonNode expected = RestFixture.JSON.readTree(example.group(2));
                    assertThat(has(RestFixture.JSON.readTree(answer), expected))
                            .as("%s%nanswers%n%s", example.group(1), answer)
                            .isTrue();
                }
            }
        }
        assertThat(count).isGreaterThan(5);
    }

    private static String run(String script) throws IOException, InterruptedException {
        Process shell = new ProcessBuilder("bash", "-c", script)
                .redirectErrorStream(true)
                .start();
        String printed = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as("%s%nprinted%n%s", script, printed).isZero();
        return printed;
    }

    /** Whether an answer has everything that the page shows of it: arrays with as many elements, objects perhaps with more members. */
    private static boolean has(JsonNode answer, JsonNode shown) {
        if (shown.isObject()) {
            return shown.properties().stream().allMatch(member -> has(answer.path(member.getKey()), member.getValue()));
        }
        if (shown.isArray()) {
            return answer.size() == shown.size()
                    && IntStream.range(0, shown.size()).allMatch(i -> has(answer.path(i), shown.path(i)));
        }
        return answer.equals(shown);
    }
}
