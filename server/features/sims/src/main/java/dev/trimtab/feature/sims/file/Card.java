package dev.trimtab.feature.sims.file;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What is known of one SIM card.
 *
 * @param line where the file has it; 0 for a card of the configuration
 * @param values without empty ones; never shown, since the keys are among them
 */
public record Card(int line, Map<Field, String> values) {

    public @Nullable String get(Field field) {
        return values.get(field);
    }

    public boolean has(Field field) {
        return values.containsKey(field);
    }

    @Override
    public String toString() {
        return "card in line " + line;
    }
}
