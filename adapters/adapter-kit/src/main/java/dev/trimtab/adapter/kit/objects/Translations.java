package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;

/** Tries translations without an adapter around them. */
public final class Translations {
    private Translations() {}

    /**
     * Every object that a configuration asks for, in the order of creation.
     *
     * @param configuration RFC 7951 JSON, valid by the model, defaults filled in
     * @throws UntranslatableException with every place that a system has no words for
     */
    public static List<WantedObject> translate(Translation translation, JsonNode configuration)
            throws UntranslatableException {
        Collection<SystemContent> parts = new TreeMap<>(new Translator(translation).translate(configuration)).values();
        List<Violation> violations =
                parts.stream().flatMap(part -> part.violations().stream()).toList();
        if (!violations.isEmpty()) {
            throw new UntranslatableException(violations);
        }
        return parts.stream()
                .flatMap(part -> part.objects().stream())
                .sorted((one, other) -> one.key().compareTo(other.key()))
                .toList();
    }

    /** Everything of a configuration that is not sent as it is written, and why. */
    public static List<Remark> remarks(Translation translation, JsonNode configuration) {
        return new Translator(translation).remarks(configuration);
    }

    /** The configured nodes that a translation neither sends, nor explains, nor refuses. A test of an adapter expects none. */
    public static List<Path> unaccounted(Translation translation, JsonNode configuration) {
        return remarks(translation, configuration).stream()
                .filter(remark -> remark.reason().equals(LeafAudit.UNACCOUNTED))
                .map(Remark::path)
                .toList();
    }
}
