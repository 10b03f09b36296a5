package dev.trimtab.plugin.provisioning;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.model.YangResources;

/** Model {@code provisioning} 1.0.0. All its constraints are in the YANG, and the engine brings the modules that it imports. */
public final class ProvisioningPlugin implements ModelPlugin {
    public static final ModelId ID = new ModelId("provisioning", "1.0.0");

    private final ModelDescription description = new ModelDescription(
            ID,
            "Provisioning: sites with their hardware, networks and clusters",
            new YangResources(ProvisioningPlugin.class.getClassLoader())
                    .implemented("yang/provisioning/1.0.0", "trimtab-provisioning")
                    .sources());

    @Override
    public ModelDescription describe() {
        return description;
    }
}
