package dev.trimtab.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.trimtab.contract.identity.IdentityApi;
import org.junit.jupiter.api.Test;

class CallParametersTest {
    @Test
    void nameStaysOneSegmentOfThePath() {
        assertThat(Call.of(IdentityApi.REVOKE_TOKEN, "a/b c", "..").request().path())
                .isEqualTo("/api/v1/service-accounts/a%2Fb%20c/tokens/%2E%2E");
    }

    @Test
    void parameterThatTheOperationLacksIsADefect() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Call.of(IdentityApi.LIST_USERS).query("limit", 1));
    }
}
