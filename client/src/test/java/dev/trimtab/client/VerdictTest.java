package dev.trimtab.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VerdictTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            paused,      '',            false, PENDING
            going-back,  failed,        false, PENDING
            catching-up, '',            false, KEPT
            rolled-back, '',            false, UNDONE
            rolled-back, recovered,     false, UNDONE
            rolled-back, recovered,     true,  FAILED
            rolled-back, not-recovered, false, FAILED
            rolled-back, failed,        false, FAILED
            failed,      '',            false, FAILED
            """)
    void undoCountsOnlyIfItIsConfirmedAndAllWorksAgain(
            String status, String outcome, boolean isUnconfirmed, Verdict.Status expected) {
        ObjectNode rollout = Json.object().put("status", status);
        if (!outcome.isEmpty()) {
            rollout.putObject("verification").put("outcome", outcome);
        }
        if (isUnconfirmed) {
            rollout.withObjectProperty("verification")
                    .putArray("unconfirmedUndo")
                    .add("r1");
        }

        assertThat(Verdict.of(rollout).status()).isEqualTo(expected);
    }
}
