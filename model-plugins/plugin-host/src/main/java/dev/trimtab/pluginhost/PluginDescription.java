package dev.trimtab.pluginhost;

import dev.trimtab.model.Migration;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a plugin says of itself.
 *
 * @param validatedPaths schema paths of the nodes that it validates; empty for none
 * @param pickedPaths schema paths of the leaves that it knows values for; empty for none
 * @param migrations what it brings; their code runs in the plugin and throws {@link PluginException} when it fails
 * @param contextPaths what else it needs to see, by validated path
 * @param actionPaths schema paths of the actions that it implements; empty for none
 */
public record PluginDescription(
        ModelDescription model,
        Set<Path> validatedPaths,
        Set<Path> pickedPaths,
        List<Migration> migrations,
        Map<Path, Set<Path>> contextPaths,
        Set<Path> actionPaths) {
    public PluginDescription {
        actionPaths = Set.copyOf(actionPaths);
        validatedPaths = Set.copyOf(validatedPaths);
        pickedPaths = Set.copyOf(pickedPaths);
        migrations = List.copyOf(migrations);
        contextPaths = Map.copyOf(contextPaths);
    }

    /** A plugin that implements no actions. */
    public PluginDescription(
            ModelDescription model,
            Set<Path> validatedPaths,
            Set<Path> pickedPaths,
            List<Migration> migrations,
            Map<Path, Set<Path>> contextPaths) {
        this(model, validatedPaths, pickedPaths, migrations, contextPaths, Set.of());
    }

    /** A plugin that needs to see only the changed nodes. */
    public PluginDescription(
            ModelDescription model, Set<Path> validatedPaths, Set<Path> pickedPaths, List<Migration> migrations) {
        this(model, validatedPaths, pickedPaths, migrations, Map.of());
    }

    PluginDescription with(List<Migration> others) {
        return new PluginDescription(model, validatedPaths, pickedPaths, others, contextPaths, actionPaths);
    }
}
