package dev.trimtab.app.rest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.api.rest.RestFixture;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FeatureListTest {
    static IntStream features() {
        return IntStream.range(0, AllFeatures.of(Path.of("unused")).size());
    }

    @ParameterizedTest
    @MethodSource("features")
    void serverWorksWithoutAnyOneFeature(int left, @TempDir Path folder) {
        var others = new ArrayList<>(AllFeatures.of(folder));
        others.remove(left);

        try (var rest = new RestFixture(folder, others)) {
            assertThat(rest.put("/probe/v1.0.x/probe/things/thing/one", "{'name': 'one'}")
                            .status())
                    .isEqualTo(201);
            assertThat(rest.get("/probe/v1.0.x/probe/things").header("Trimtab-Authority"))
                    .isEqualTo("trimtab");
            assertThat(rest.get("/api/v1/workflows").status()).isEqualTo(200);
            assertThat(rest.platform.instruments().metrics().scrape()).isNotEmpty();
        }
    }
}
