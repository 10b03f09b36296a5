package dev.trimtab.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.proto.gnmi.PathElem;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The text form of paths. Source: gNMI path strings. */
class PathStringsTest {
    private static Path entry(String key) {
        return Path.ROOT.child(new PathElement("a", Map.of("k", key)));
    }

    @Test
    @DisplayName("STR-1: on the wire a path has elements, and no text")
    @SuppressWarnings("deprecation")
    void isNotSent() {
        var sent = GnmiPaths.encode(Path.parse("/a[k=v]/b"));

        assertThat(sent.getElementList()).isEmpty();
        assertThat(sent.getElemList()).extracting(PathElem::getName).containsExactly("a", "b");
    }

    @Test
    @DisplayName("STR-2: keys are in brackets, in the order of their names")
    void ordersKeys() {
        assertThat(Path.parse("/a[z=1][b=2]/c")).hasToString("/a[b=2][z=1]/c");
    }

    @Test
    @DisplayName("STR-3: the closing bracket, the backslash and line ends are escaped; code points are read")
    void escapes() {
        assertThat(entry("]\\\n\r[/=ä")).hasToString("/a[k=\\]\\\\\\n\\r[/=ä]");
        assertThat(Path.parse("/a[k=\\u00e4\\U0001F600]")).isEqualTo(entry("ä" + Character.toString(0x1F600)));
    }

    @ParameterizedTest
    @CsvSource({
        "/a[k=\\]], ]",
        "/a[k=[], [",
        "/a[k=[\\\\\\]], [\\]",
        "/a[k=eth1/2/3], eth1/2/3",
        "/a[k=x\\=y], x=y",
        "/a[k==y], =y",
        "/a[k=x\\/y]/, x/y"
    })
    @DisplayName("STR-4, STR-5: brackets, slashes and equals signs within keys")
    void readsKeys(String text, String key) {
        assertThat(Path.parse(text)).isEqualTo(entry(key));
    }

    @ParameterizedTest
    @ValueSource(strings = {"/a[k]", "/a[k=]v]", "/a[k=v]b", "/a[[k=v]", "/a]", "/a//b", "/a[k=v"})
    @DisplayName("STR-5: what other tools refuse is refused")
    void refuses(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> Path.parse(text));
    }

    @Test
    @DisplayName("STR-6: parsing what was printed gives the same path")
    void parsesWhatItPrints() {
        var random = new Random(6);
        int[] characters =
                ("[]\\/=\n\r unU0*ä" + Character.toString(0x1F600)).codePoints().toArray();
        for (int i = 0; i < 10_000; i++) {
            int[] key = random.ints(random.nextInt(8), 0, characters.length)
                    .map(at -> characters[at])
                    .toArray();
            Path path = entry(new String(key, 0, key.length)).child("b");

            assertThat(Path.parse(path.toString())).isEqualTo(path);
        }
    }

    @Test
    void nameWithASignIsNotWrittenAsAnotherPath() {
        String text = "/a\\/b\\[k=v\\]\\\\";

        assertThat(Path.parse(text)).hasToString(text);
    }

    @Test
    void pathOfVeryManyElementsIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Path.parse("/a[k=v]".repeat(5001)))
                .withMessageContaining("more than 10000");
    }
}
