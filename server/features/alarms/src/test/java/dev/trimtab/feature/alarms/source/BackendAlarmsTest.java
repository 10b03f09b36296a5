package dev.trimtab.feature.alarms.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.southbound.state.Cause;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackendAlarmsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            login         | refuses the login
            access        | is blocked by Trimtab's allow-list
            configuration | refuses the configuration
            """)
    void aRefusalIsNamedByItsCause(String code, String words) {
        assertThat(BackendAlarms.refusal(Cause.of(code))).isEqualTo(words);
    }
}
