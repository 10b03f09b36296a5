package dev.trimtab.core.log.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.model.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class JsonEraserTest {

    private static final Map<String, String> MASKS = Map.of("/a/b/pin", "\"X\"", "/a/b/more/pins", "[\"X\"]");

    private static String erase(String place, String at, String json) {
        return new JsonEraser(List.of(Path.parse(place)), MASKS)
                .erase(Path.parse(at), json.replace('\'', '"'))
                .replace('"', '\'');
    }

    @Test
    void onlyTheNamedEntryLosesItsSecretsWhereverItsKeysStand() {
        String json =
                "{'m:a': {'b': [{'pin': 1.50, 'n': 1, 'k': 'ä'}, {'pin': 1.50, 'x': {'n': 1}, 'n': 2, 'k': 'ä', 'o:more': {'pins': [1, 2]}}], 'pin': 3e2}}";

        assertThat(erase("/a/b[k=ä][n=2]", "/", json))
                .isEqualTo(
                        "{'m:a': {'b': [{'pin': 1.50, 'n': 1, 'k': 'ä'}, {'pin': 'X', 'x': {'n': 1}, 'n': 2, 'k': 'ä', 'o:more': {'pins': ['X']}}], 'pin': 3e2}}");
    }

    @Test
    void valueMayStandAtAboveOrBelowThePlace() {
        assertThat(erase("/a/b[n=1]", "/a/b[n=1]/pin", "7")).isEqualTo("'X'");
        assertThat(erase("/a/b[n=1]", "/a/b[n=1]", "{'pin':7}")).isEqualTo("{'pin':'X'}");
        assertThat(erase("/a/b[n=1]", "/a/b", "[{'n':1,'pin':true},{'n':2,'pin':7}]"))
                .isEqualTo("[{'n':1,'pin':'X'},{'n':2,'pin':7}]");
        assertThat(erase("/a", "/a/b", "[{'n':1,'pin':7,'@pin':{'m:c':1}}]"))
                .isEqualTo("[{'n':1,'pin':'X','@pin':{'m:c':1}}]");
        assertThat(erase("/a/b[n=1]", "/a/b[n=2]/pin", "7")).isEqualTo("7");
        assertThat(erase("/a/b[n=1]", "/a/b[n=1]/other", "7")).isEqualTo("7");
    }
}
