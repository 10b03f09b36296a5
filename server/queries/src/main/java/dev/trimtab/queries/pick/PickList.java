package dev.trimtab.queries.pick;

import dev.trimtab.model.Path;
import dev.trimtab.model.PickedValue;
import java.util.List;
import java.util.Optional;

/**
 * Values that a leaf may get.
 *
 * @param values in the order of the model, or of the entries that a leafref refers to; each once
 * @param more whether there are more than were asked for
 * @param source of a reference
 */
public record PickList(List<PickedValue> values, boolean more, Optional<Source> source) {
    /** The leaves that a reference may name, as a pattern of paths. */
    public record Source(String target, Path leaves) {}

    public PickList {
        values = List.copyOf(values);
    }
}
