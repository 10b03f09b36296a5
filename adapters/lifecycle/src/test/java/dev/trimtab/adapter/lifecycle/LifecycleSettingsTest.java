package dev.trimtab.adapter.lifecycle;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class LifecycleSettingsTest {
    @Test
    void proxyWithALoginIsRefusedWithoutShowingIt() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LifecycleSettings.of(Map.of("helm-proxy", "http://ann:hunter2@proxy:3128"), Map.of()))
                .withMessageContaining("without a login")
                .withMessageNotContaining("hunter2");
    }

    @Test
    void exceptionsWithoutAProxyAreRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> LifecycleSettings.of(Map.of("helm-no-proxy", ".example.org"), Map.of()))
                .withMessage("helm-no-proxy needs helm-proxy");
    }
}
