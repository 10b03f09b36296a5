package dev.trimtab.adapter.kit;

import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.SecretPaths;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.yang.LoadChecks;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.YangResources;
import dev.trimtab.model.YangSource;
import java.util.ArrayList;
import java.util.List;

/** The model that an adapter serves: that of its targets, with the module {@code trimtab-adapter} beside it. */
public final class AdapterModel {
    private AdapterModel() {}

    /** A model that has only the module {@code trimtab-adapter}, and so no configuration. */
    public static LoadedModel empty() {
        return load(new ModelDescription(new ModelId("none", "1.0.0"), "", ownSources()));
    }

    private static List<YangSource> ownSources() {
        return new YangResources(AdapterModel.class.getClassLoader())
                .implemented("yang/adapter/1.0.0", "trimtab-adapter")
                .sources();
    }

    /** Parses the YANG of both; takes as long as the load of any model. */
    public static LoadedModel load(ModelDescription model) {
        List<YangSource> sources = new ArrayList<>(model.sources());
        ownSources().stream()
                .filter(source ->
                        sources.stream().noneMatch(own -> own.fileName().equals(source.fileName())))
                .toList()
                .forEach(sources::add);
        LoadedModel loaded = LoadedModel.load(model.withSources(sources), LoadChecks.ACCEPTED);
        loaded.mark(
                SecretPaths.byDefault(List.of())); // in its own process, an adapter does not know the model's settings
        return loaded;
    }

    /**
     * A configuration as a backend gets it, for tests.
     *
     * @param json RFC 7951 JSON; the defaults are filled in
     * @throws dev.trimtab.engine.failure.FailureException if it is not valid
     */
    public static Configuration configuration(LoadedModel model, String json) {
        ServedModel served = ServedModel.of(model);
        return new ConfigurationWriter(served)
                .write(new TargetTree(new TargetId("test"), served)
                        .candidate(json)
                        .root());
    }
}
