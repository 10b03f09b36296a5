package dev.trimtab.engine.schema;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.YangResources;
import dev.trimtab.model.YangSource;
import java.util.ArrayList;
import java.util.List;

/** The module with the extensions of ours. A model only imports it: it comes with the program. */
final class OwnExtensions {
    static final String NAMESPACE = "urn:trimtab:extensions";
    private static final String MODULE = "trimtab-extensions";

    private OwnExtensions() {}

    /** The model with the module, if it may import it and does not bring it along. */
    static ModelDescription addTo(ModelDescription model) {
        boolean isNamed =
                model.sources().stream().anyMatch(source -> source.text().contains(MODULE));
        boolean isThere =
                model.sources().stream().anyMatch(source -> source.fileName().startsWith(MODULE));
        if (!isNamed || isThere) {
            return model;
        }
        List<YangSource> sources = new ArrayList<>(model.sources());
        sources.addAll(new YangResources(OwnExtensions.class.getClassLoader())
                .imported("yang/extensions/1.0.0", MODULE)
                .sources());
        return model.withSources(sources);
    }
}
