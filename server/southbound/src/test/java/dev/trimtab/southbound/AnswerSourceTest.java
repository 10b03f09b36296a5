package dev.trimtab.southbound;

import static dev.trimtab.southbound.ConfiguredRouter.PORT;
import static dev.trimtab.southbound.ConfiguredRouter.ROUTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.AnswerSource.From;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.diff.Nodes;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What a question is answered from, and when that is incomplete. */
class AnswerSourceTest {
    private static final String MTU = "/net/port/mtu";

    private final ConfiguredRouter router = new ConfiguredRouter("report");

    @AfterEach
    void stop() {
        router.close();
    }

    private AnswerSource.Data data(String leaf, From from) {
        return router.southbound.data(
                router.server.targets().require(ROUTER).snapshot(), List.of(Path.parse(leaf)), from);
    }

    private String gapAfterComparison(String leaf) {
        router.drift();
        return data(leaf, From.STORE).gap();
    }

    @Test
    void storeIsCompleteOnlyWhereTheDeviceHasNoMore() {
        assertThat(gapAfterComparison(MTU)).contains("only what Trimtab manages");
        router.set(PORT + "/mtu", "9000");
        assertThat(gapAfterComparison(MTU)).isNotEmpty();

        CommitResult imported = router.importAll();
        router.device().configure(PORT + "/text", "\"by hand\"");
        assertThat(gapAfterComparison(MTU)).isEmpty();
        assertThat(gapAfterComparison("/net/port/text")).isNotEmpty();

        router.undo(imported);
        assertThat(data(MTU, From.STORE).gap()).isNotEmpty();
    }

    @Test
    void deviceThatOffersTrialsIsCheckedAlike() {
        router.device().features = new Backend.Features(false, true);
        router.device().mayForecast = true;
        router.set(PORT + "/mtu", "9000");

        assertThat(gapAfterComparison(MTU)).contains("only what Trimtab manages");
        assertThat(data(MTU, From.DEVICE).gap()).isEmpty();
    }

    @Test
    void deviceShowsNoPasswordAndItsSilenceIsNoAnswer() {
        router.device().configure("/net/password", "\"hash1\"");

        AnswerSource.Data found = data("/net/password", From.DEVICE);
        assertThat(Nodes.at(Objects.requireNonNull(found.configuration()), Path.parse("/net/password")))
                .isEmpty();
        assertThat(found.gap()).contains("passwords");
        assertThat(found.unreadable()).containsExactly(Path.parse("/net/password"));
        assertThat(data(MTU, From.DEVICE).gap()).isEmpty();

        router.device().reset();
        assertThat(data(MTU, From.DEVICE).gap()).contains("shows nothing");
        router.away();
        assertThat(data(MTU, From.DEVICE).gap()).contains("not connected");
    }

    @Test
    void rulesShareOneRead() {
        await().until(() -> data(MTU, From.LAST_READ).gap().isEmpty());

        assertThat(data("/net/host", From.LAST_READ)).isSameAs(data(MTU, From.LAST_READ));
    }

    @Test
    void ruleKeepsTheLastReadOfADeviceThatFails() {
        await().until(() -> data(MTU, From.LAST_READ).gap().isEmpty());
        var read = data(MTU, From.LAST_READ).configuration();

        router.device().conceal();
        assertThat(data(MTU, From.DEVICE).configuration()).isNull();
        assertThat(data(MTU, From.LAST_READ).configuration()).isSameAs(read);
        router.away();

        assertThat(data(MTU, From.LAST_READ).configuration()).isSameAs(read);
        assertThat(data(MTU, From.LAST_READ).gap()).contains("not connected", "earlier read");
        assertThat(data(MTU, From.STORE).gap()).contains("not connected").doesNotContain("--devices");
    }
}
