package com.example.hosts;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.model.YangResources;

/** The model {@code hosts} 1.0.0. */
public final class HostsModel implements ModelPlugin {
    static final ModelId ID = new ModelId("hosts", "1.0.0");

    @Override
    public ModelDescription describe() {
        var yang = new YangResources(HostsModel.class.getClassLoader()).implemented("yang/hosts", "hosts");
        return new ModelDescription(ID, "Hosts and their addresses", yang.sources());
    }
}
