package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.OneTarget.delete;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.QuotedKeys;
import java.util.List;
import org.junit.jupiter.api.Test;

class QuotedKeysTest {
    @Test
    void onlyAKeyThatIsWhollyInQuotesIsNoticed() {
        Operation quoted = delete("/port[name='eth1']/mode");
        List<Operation> operations = List.of(delete("/port[name=']"), delete("/port[name='s-Hertogenbosch]"), quoted);

        assertThat(QuotedKeys.first(new Command(TestServer.ADMIN, operations))).contains(quoted);
    }
}
