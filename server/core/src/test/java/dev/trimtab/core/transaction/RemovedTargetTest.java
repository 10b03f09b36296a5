package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.OneTarget.delete;
import static dev.trimtab.core.transaction.OneTarget.update;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import org.junit.jupiter.api.Test;

/** The removal of a target is no configuration that could break a rule of its model. */
class RemovedTargetTest {
    private static final String NAMED = "leaf name { type string; mandatory true; } leaf note { type string; }";
    private static final Operation REMOVAL =
            new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=t]"));

    @Test
    void targetWhoseEmptyConfigurationIsInvalidCanBeRemoved() {
        try (var server = new OneTarget(NAMED)) {
            server.commit(update("/", "{'name':'rome'}"));

            CommitResult removal = server.commit(REMOVAL);

            assertThat(server.edits(removal.index())).hasSize(1);
            server.restart();
            assertThat(server.exists()).isFalse();
        }
    }

    @Test
    void targetThatStaysStillNeedsWhatIsMandatory() {
        try (var server = new OneTarget(NAMED)) {
            server.commit(update("/", "{'name':'rome'}"));

            assertThat(server.refusal(delete("/name")))
                    .extracting(Violation::rule)
                    .containsExactly("mandatory");
        }
    }
}
