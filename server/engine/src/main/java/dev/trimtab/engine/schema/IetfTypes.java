package dev.trimtab.engine.schema;

import dev.trimtab.model.ModelDescription;
import dev.trimtab.model.YangResources;
import dev.trimtab.model.YangSource;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The type modules of RFC 6991, {@code trimtab-constraints} and {@code trimtab-service}. They come with the program, for models that import them and do not bring their own. */
final class IetfTypes {
    private static final List<String> MODULES = List.of("ietf-inet-types", "ietf-yang-types");
    private static final String REVISION = "2013-07-15";
    private static final String SERVICE = "trimtab-service";

    private IetfTypes() {}

    static ModelDescription addTo(ModelDescription model) {
        List<YangSource> sources = new ArrayList<>(model.sources());
        for (String module : MODULES) {
            if (lacks(model, module)) {
                sources.addAll(new YangResources(IetfTypes.class.getClassLoader())
                        .imported("META-INF/yang", module + "@" + REVISION)
                        .sources());
            }
        }
        if (lacks(model, ConstraintStatement.MODULE)) {
            sources.addAll(new YangResources(IetfTypes.class.getClassLoader())
                    .imported("yang/constraints/1.0.0", ConstraintStatement.MODULE)
                    .sources());
        }
        if (lacks(model, SERVICE)) {
            sources.addAll(new YangResources(IetfTypes.class.getClassLoader())
                    .imported("yang/service/1.0.0", SERVICE)
                    .sources());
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
        Pattern statement = Pattern.compile(keyword + "\\s++[\"']?" + module + "[\"']?\\s*+[{/]");
        return model.sources().stream()
                .anyMatch(source -> source.text().contains(module)
                        && statement.matcher(source.text()).find());
    }
}
