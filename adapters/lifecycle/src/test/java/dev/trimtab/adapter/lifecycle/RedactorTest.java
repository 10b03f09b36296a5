package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RedactorTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a'b\"&\\c",
                "a\\'b\"&\\\\c",
                "a'b\\\"\\u0026\\\\c",
                "a''b\"&\\c",
                "a\\\\'b\\\"&\\\\\\\\c",
                "x\\u00a0y"
            })
    void quotedSecretIsRemoved(String spelling) {
        assertThat(Redactor.redact("got " + spelling, List.of("a'b\"&\\c", "x\u00a0y")))
                .isEqualTo("got (secret)");
    }

    @Test
    void secretInAUrlQueryIsRemoved() {
        assertThat(Redactor.redact("got LEAK%22a%5C%3Cb+1~%2A%C3%A9", List.of("LEAK\"a\\<b 1~*é")))
                .isEqualTo("got (secret)");
    }

    @Test
    void valueThatASchemaRefusesIsRemovedAlthoughItIsNoLongerKnown() {
        assertThat(Redactor.redact("- at '/auth/password': 'it\\'s old' does not match pattern '^S3'", List.of()))
                .isEqualTo("- at '/auth/password': the value does not match pattern '^S3'");
    }
}
