package dev.trimtab.core.target;

import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.model.ModelDescription;
import java.util.Map;

/**
 * One entry of {@code /system/models/model}: a model that was added to those that are built in, and where its code is.
 *
 * @param waivers the reasons why rules are not checked, by the rules' names
 */
public record ModelSettings(
        ModelDescription description, PluginSettings plugin, SecretPaths secrets, Map<String, String> waivers) {

    public ModelSettings(ModelDescription description, PluginSettings plugin) {
        this(description, plugin, SecretPaths.DEFAULT, Map.of());
    }
}
