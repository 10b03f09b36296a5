package dev.trimtab.api.rest.inventory;

import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.function.Function;

/**
 * The server's existing models, targets and credentials. Every name that is looked up must be valid.
 *
 * @param system returns the configured values of a leaf of {@code system}
 */
record Inventory(List<ModelId> models, Function<Path, List<String>> system) {
    boolean hasTarget(String name) {
        return !values("/system/targets/target[name=" + name + "]/model").isEmpty();
    }

    boolean hasTargetAt(String name, String site) {
        return values("/system/targets/target[name=" + name + "]/label[name=site]/value")
                .contains(site);
    }

    boolean hasLabel(String name) {
        return !values("/system/targets/target[name=*]/label[name=" + name + "]/value")
                .isEmpty();
    }

    List<String> credentials() {
        return values("/system/credentials/credential[name=*]/name");
    }

    List<String> proxies() {
        return values("/system/proxies/proxy[name=*]/name");
    }

    List<String> versions(String model) {
        return models.stream()
                .filter(one -> one.name().equals(model))
                .map(ModelId::version)
                .toList();
    }

    private List<String> values(String leaf) {
        return system.apply(Path.parse(leaf));
    }
}
