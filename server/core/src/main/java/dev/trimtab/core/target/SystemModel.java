package dev.trimtab.core.target;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.YangResources;
import java.util.List;
import java.util.Set;

/** The model of the server's own configuration, which the target {@code system} has. */
public final class SystemModel {
    public static final ModelId ID = new ModelId("system", "1.0.0");

    private SystemModel() {}

    /**
     * Loads it from this module's resources: takes as long as the load of any model. Thread-safe.
     *
     * @throws IllegalStateException when a resource is not there: the program was packed wrongly
     */
    public static LoadedModel load() {
        LoadedModel model = LoadedModel.load(new ModelDescription(
                ID,
                "The server's own configuration",
                new YangResources(SystemModel.class.getClassLoader())
                        .implemented("yang/system/1.0.0", "trimtab-system")
                        .imported("yang/system/1.0.0", "trimtab-alarms")
                        .imported("yang/system/1.0.0", "trimtab-git")
                        .imported("yang/system/1.0.0", "trimtab-approval")
                        .imported("yang/system/1.0.0", "trimtab-guides")
                        .imported("yang/system/1.0.0", "trimtab-views")
                        .imported("yang/system/1.0.0", "trimtab-links")
                        .imported("yang/system/1.0.0", "trimtab-inventory")
                        .imported("yang/system/1.0.0", "trimtab-services")
                        .imported("yang/system/1.0.0", "trimtab-telemetry")
                        .imported("yang/adapter/1.0.0", "trimtab-adapter")
                        .imported("yang/extensions/1.0.0", "trimtab-extensions", "trimtab-waves")
                        .imported("META-INF/yang", "ietf-inet-types@2013-07-15", "ietf-yang-types@2013-07-15")
                        .sources()));
        // The YANG of a model has examples of hashes, and may be large.
        model.mark(new SecretPaths(
                SecretPaths.Defaults.VALUES, List.of(), Set.of(), Set.of("/system/models/model/source")));
        return model;
    }
}
