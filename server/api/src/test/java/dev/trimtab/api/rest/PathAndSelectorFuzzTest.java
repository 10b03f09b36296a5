package dev.trimtab.api.rest;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.core.target.Selector;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.testing.Fuzzer;
import dev.trimtab.testing.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each input is read as a path, as the path of a URL, and as a selector. */
@Tag("integration")
public class PathAndSelectorFuzzTest {
    @Test
    void eachInputIsReadOrRefused() throws Exception {
        new Fuzzer(getClass(), "dev.trimtab.**", Scale.of(10_000, 500_000))
                .run(
                        "/m:a/b[k=v][l=x\\]\\n\\U0001F600]/*/...",
                        "a/eth0%2F1%20%C3%A4/",
                        "site=a,role in (leaf, \"x \\\"y\"),!spare,rack!=1,tier notin (2)");
    }

    public static void fuzzerTestOneInput(byte[] input) {
        String text = new String(input, UTF_8);
        path(text);
        readOrRefuse(() -> Urls.segments("/" + text));
        readOrRefuse(() -> Selector.parse(text));
    }

    private static void path(String text) {
        Path path;
        try {
            path = Path.parse(text);
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageContaining("is wrong at character");
            return;
        }
        assertThat(Path.parse(path.toString())).isEqualTo(path);
    }

    private static void readOrRefuse(Runnable reader) {
        try {
            reader.run();
        } catch (FailureException e) {
            assertThat(e.failure()).isInstanceOf(Failure.Malformed.class);
        }
    }
}
