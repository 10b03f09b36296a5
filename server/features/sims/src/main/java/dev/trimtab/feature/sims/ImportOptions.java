package dev.trimtab.feature.sims;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to do with the cards of a file.
 *
 * @param devices whether each card gets a device
 * @param groups which the devices join
 * @param status of new cards and those in stock, where the file names none; null to leave it out
 * @param op the operator's code for cards that have a K and nothing else; null if none was given
 */
record ImportOptions(
        boolean devices,
        List<String> groups,
        @Nullable String status,
        @Nullable String op) {

    @Override
    public String toString() {
        return "options of an import";
    }
}
