package dev.trimtab.feature.alarms.source;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackendAlarmsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            http://core/config/v1/device-group was refused with 401: gateway                      | refuses the login
            https://k8s answered 401 to listing secrets                                           | refuses the login
            fleet:443 is not allowed: an administrator can add it to the target's adapter-access/host | is blocked by Trimtab's allow-list
            slice 401 was refused with 400: no such group                                         | refuses the configuration
            """)
    void aRefusalIsNamedByItsCause(String reason, String words) {
        assertThat(BackendAlarms.refusal(reason)).isEqualTo(words);
    }
}
