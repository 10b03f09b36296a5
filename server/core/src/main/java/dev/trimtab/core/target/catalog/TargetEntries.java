package dev.trimtab.core.target.catalog;

import dev.trimtab.model.TargetId;
import java.util.List;

/** The models and labels in {@code /system/targets}, for a {@code SystemSection}. */
public record TargetEntries(List<Entry> targets) {

    /** An entry of a draft may not name its model yet; model and version are then empty. */
    public record Entry(TargetId name, String model, String version, List<Label> labels) {}

    public record Label(String name, String value) {}
}
