package dev.trimtab.adapter.lifecycle;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Base64;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;

class HelmSecretBoundTest {
    @Test
    void smallSecretWithVeryManyValuesIsRefused() throws IOException {
        var packed = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(Base64.getEncoder().wrap(packed))) {
            out.write(("[" + "{},".repeat(600_000) + "{}]").getBytes(UTF_8));
        }
        var secret = JsonNodeFactory.instance.objectNode();
        secret.putObject("data").put("release", Base64.getEncoder().encodeToString(packed.toByteArray()));

        assertThatThrownBy(() -> HelmRevision.read(secret)).hasMessageContaining("too large when it is unpacked");
    }
}
