package dev.trimtab.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.workflow.runtime.Instance;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class StoredInstanceTest {
    @Test
    void recordFromBeforePausesAndCredentialsIsRead() throws IOException {
        Instance instance = StateFormat.mapper().readValue("""
                {"id":"a1","workflow":"notify","version":"1.0.0","by":"ann","key":"","started":"2026-12-01T10:00:00Z","heard":3,"keepsKey":false,
                 "state":{"status":"RUNNING","input":{},"frames":[],"data":{},"context":null,"undos":[],"undoing":false,"steps":[],"count":1,
                  "pending":{"number":1,"since":"2026-12-01T10:00:00Z","made":false,
                   "effect":{"kind":"request","method":"GET","uri":"https://sms.example.org","headers":{},"output":"content"}}}}""", Instance.class);

        assertThat(instance.pause()).isNull();
        assertThat(Objects.requireNonNull(instance.state().pending()).effect())
                .isInstanceOfSatisfying(Effect.Request.class, request -> {
                    assertThat(request.uri()).isEqualTo("https://sms.example.org");
                    assertThat(request.credentials()).isNull();
                });
    }
}
