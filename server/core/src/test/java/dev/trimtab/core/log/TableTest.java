package dev.trimtab.core.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class TableTest {
    private final ConfigStore store = ConfigStore.inMemory();
    private final Table<Integer> table =
            new Table<>(store, "counts/", Codec.text(String::valueOf, Integer::parseInt)).cached(10);

    @Test
    void valuesAreStoredBelowThePrefixAndListedByTheirIds() {
        table.put("b", 2);
        table.put("a", 1);
        table.put("b", 3);

        assertThat(table.rows()).map(row -> row.id() + row.value()).containsExactly("a1", "b3");
        assertThat(store.find("counts/b").orElseThrow().value()).asString().isEqualTo("3");
    }

    @Test
    void updateIsAskedAgainWhenSomebodyElseWasFaster() {
        table.update("a", present -> {
            if (present.isEmpty()) {
                table.put("a", 10);
            }
            return Optional.of(present.orElse(0) + 1);
        });

        assertThat(table.get("a")).contains(11);
    }

    @Test
    void updateThatAlwaysLosesIsUnavailable() {
        assertThatThrownBy(() -> table.update("a", present -> {
                    table.put("a", present.orElse(0) + 2);
                    return Optional.of(-1);
                }))
                .hasMessageContaining("the record counts/a is not available");
    }

    @Test
    void equalValueIsNotWrittenAgain() {
        long version = table.getOrCreate("a", () -> 1) == 1
                ? table.find("a").orElseThrow().version()
                : 0;

        table.put("a", 1);
        table.remove("absent");

        assertThat(table.getOrCreate("a", () -> 2)).isEqualTo(1);
        assertThat(table.find("a").orElseThrow().version()).isEqualTo(version);
    }
}
