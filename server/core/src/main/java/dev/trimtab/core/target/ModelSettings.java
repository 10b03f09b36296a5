package dev.trimtab.core.target;

import dev.trimtab.core.vendor.Vendors;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.model.ModelDescription;
import java.util.List;
import java.util.Map;

/**
 * One entry of {@code /system/models/model}: a model that was added to those that are built in, and where its code is.
 *
 * @param waivers the reasons why rules are not checked, by the rules' names
 */
public record ModelSettings(
        ModelDescription description,
        PluginSettings plugin,
        SecretPaths secrets,
        Map<String, String> waivers,
        List<Move> moves,
        List<Fill> fills) {
    /** A node that an earlier version of the model has at another path. */
    public record Move(String fromVersion, String from, String to) {}

    /** The value of a leaf that an earlier version of the model lacks. */
    public record Fill(String fromVersion, String path, String value) {}

    public ModelSettings(ModelDescription description, PluginSettings plugin) {
        this(description, plugin, defaultSecrets(description.vendor()), Map.of(), List.of(), List.of());
    }

    /** The secrets of an added model that says nothing of them, by its leaf {@code vendor}. */
    public static SecretPaths defaultSecrets(String vendor) {
        return SecretPaths.byDefault(Vendors.secrets(vendor));
    }
}
