package dev.trimtab.core.target;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SelectorTest {
    private static final Map<String, String> LABELS = Map.of(
            "trimtab/name", "leaf-1", "region", "north", "site", "New \"York\"", "in", "in", "example.org/Rack_ID", "");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *                                  | true
            region=north                       | true
            region == north                    | true
            region=North                       | false
            region!=north                      | false
            role!=spine                        | true
            region in (south, north)           | true
            role in (leaf)                     | false
            region notin(north)                | false
            role notin (leaf,spine)            | true
            region                             | true
            role                               | false
            !role                              | true
            ! region                           | false
            region=north,!role,site            | true
            region=north,role                  | false
            trimtab/name in (leaf-1)           | true
            example.org/Rack_ID=""             | true
            role=""                            | false
            Region=north                       | false
            in in (in)                         | true
            site="New \\"York\\""              | true
            """)
    void matchesAsInKubernetes(String selector, boolean matches) {
        assertThat(Selector.parse(selector).matches(LABELS)).isEqualTo(matches);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ` `                 | is empty; '*' selects all
            region!=            | ends too early; expected is a value
            region!=""          | at character 9; expected is a value
            region="north       | at character 8; expected is a value
            trimtab/name!=a*    | 'a*' at character 15; expected is a value, without wildcards
            region=north,       | ends too early; expected is a label
            a/b/c=north         | 'a/b/c' at character 1; expected is a label
            trimtab/kind        | trimtab/name, trimtab/model, trimtab/version
            region north        | 'north' at character 8; expected is =, ==, !=, in, notin
            rack>3              | '>' at character 5
            region in north     | expected is '('
            region in ()        | ')' at character 12; expected is a value
            region in (a b)     | expected is a comma or ')'
            !region=north       | '=' at character 8; expected is a comma or the end
            """)
    void malformedOneIsRefusedWithPlaceAndCause(String selector, String message) {
        assertThatThrownBy(() -> Selector.parse(selector)).hasMessageContaining(message);
    }

    @Test
    void hasBounds() {
        assertThat(Selector.parse("region,".repeat(63) + "site").matches(LABELS))
                .isTrue();
        assertThat(Selector.parse("a!=\"" + "\\x".repeat(2045) + "x\"").matches(LABELS))
                .isTrue();
        assertThatThrownBy(() -> Selector.parse("a,".repeat(64) + "a")).hasMessageContaining("more than 64");
        assertThatThrownBy(() -> Selector.parse("a=" + "x".repeat(4095))).hasMessageContaining("longer than 4096");
    }

    @Test
    void systemIsNeverMatched() {
        assertThat(Selector.parse("*").matches(Map.of())).isFalse();
        assertThat(Selector.parse("!lab").matches(Map.of())).isFalse();
    }
}
