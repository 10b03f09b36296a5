package dev.trimtab.plugin.fabric;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.model.YangResources;

/** Model {@code fabric} 1.0.0. All its constraints are in the YANG, and the engine brings the modules that it imports. */
public final class FabricPlugin implements ModelPlugin {
    private static final ModelId ID = new ModelId("fabric", "1.0.0");

    private final ModelDescription description = new ModelDescription(
            ID,
            "Fabric: switches, ports, VLANs and routes",
            new YangResources(FabricPlugin.class.getClassLoader())
                    .implemented("yang/fabric/1.0.0", "trimtab-fabric")
                    .sources());

    @Override
    public ModelDescription describe() {
        return description;
    }
}
