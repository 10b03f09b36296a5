package dev.trimtab.engine.schema;

import dev.trimtab.engine.yang.YangOutline;
import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.YangResources;
import dev.trimtab.model.YangSource;
import java.util.ArrayList;
import java.util.List;

/** The type modules of RFC 6991, {@code trimtab-constraints}, {@code trimtab-service} and {@code trimtab-waves}. They come with the program, for models that import them and do not bring their own. */
final class IetfTypes {
    private static final List<Bundled> BUNDLED = List.of(
            new Bundled("META-INF/yang", "ietf-inet-types", "@2013-07-15"),
            new Bundled("META-INF/yang", "ietf-yang-types", "@2013-07-15"),
            new Bundled("yang/constraints/1.0.0", ConstraintStatement.MODULE, ""),
            new Bundled("yang/extensions/1.0.0", "trimtab-waves", ""),
            new Bundled("yang/service/1.0.0", "trimtab-service", ""));

    private record Bundled(String folder, String name, String revision) {}

    private IetfTypes() {}

    static ModelDescription addTo(ModelDescription model) {
        List<YangSource> sources = new ArrayList<>(model.sources());

        for (Bundled module : BUNDLED) {
            if (lacks(model, module.name())) {
                sources.addAll(new YangResources(IetfTypes.class.getClassLoader())
                        .imported(module.folder(), module.name() + module.revision())
                        .sources());
            }
        }
        return sources.size() == model.sources().size() ? model : model.withSources(sources);
    }

    private static boolean lacks(ModelDescription model, String module) {
        return has(model, "import", module) && !hasFile(model, module) && !has(model, "module", module);
    }

    private static boolean hasFile(ModelDescription model, String module) {
        return model.sources().stream().anyMatch(source -> source.fileName().matches(module + "(@.*)?\\.yang"));
    }

    private static boolean has(ModelDescription model, String keyword, String module) {
        return model.sources().stream()
                .map(YangSource::text)
                .filter(text -> text.contains(module))
                .anyMatch(text -> YangOutline.statements(text)
                        .limit(keyword.equals("module") ? 1 : Long.MAX_VALUE)
                        .anyMatch(statement ->
                                statement.is(keyword) && statement.argument().equals(module)));
    }
}
