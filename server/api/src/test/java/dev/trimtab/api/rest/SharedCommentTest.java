package dev.trimtab.api.rest;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedCommentTest {
    @Test
    void commentIsShownOnlyToReadersOfAllTargets(@TempDir Path folder) {
        try (var rest = new RestFixture(folder)) {
            rest.put("/aether/v2.1.x/acme/traffic-class/silver?comment=routine", "{'qci': 5}");
            rest.post("/api/v1/transactions?comment=merger", """
                {'operations': [
                  {'operation': 'update', 'target': 'acme', 'path': '/traffic-class[traffic-class-id=gold]/qci', 'value': 4},
                  {'operation': 'update', 'target': 'probe', 'path': '/door/config/open', 'value': false}]}
                """);
            rest.post("/api/v1/transactions?comment=merger,+where+one+has+the+value", """
                {'operations': [
                  {'operation': 'update', 'target': 'acme', 'path': '/traffic-class[traffic-class-id=gold]/arp', 'value': 4},
                  {'operation': 'update', 'target': 'probe', 'path': '/door/config/open', 'value': false}]}
                """);
            String reader = RestFixture.basic("reader");

            for (String url : List.of("/api/v1/transactions", "/api/v1/targets/acme/blame")) {
                assertThat(rest.get(url).text()).contains("merger");
                assertThat(rest.sendAs(reader, "GET", url, "").text())
                        .contains("routine")
                        .doesNotContain("merger");
            }
            String search = "/api/v1/transactions?comment=merger";
            assertThat(rest.get(search).json().get("transactions")).hasSize(2);
            assertThat(rest.sendAs(reader, "GET", search, "").json().get("transactions"))
                    .isEmpty();
        }
    }
}
