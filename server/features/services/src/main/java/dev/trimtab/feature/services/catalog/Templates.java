package dev.trimtab.feature.services.catalog;

import dev.trimtab.document.DocumentException;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.ModelId;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The compiled templates of a catalog. Immutable.
 *
 * @param faults why a service has no template; a stored one with a fault claims nothing, so its values stay
 */
public record Templates(Map<String, Template> compiled, Map<String, String> faults, RuleOrder order) {

    static Templates of(Collection<Definition> definitions, Function<ModelId, Optional<ServedModel>> models) {
        Map<String, Template> compiled = new TreeMap<>();
        Map<String, String> faults = new TreeMap<>();
        for (Definition definition : definitions) {
            try {
                compiled.put(definition.name(), Template.compile(definition.template(), models));
            } catch (DocumentException e) {
                faults.put(definition.name(), String.valueOf(e.getMessage()));
            }
        }
        return new Templates(compiled, faults, new RuleOrder(compiled));
    }

    public Optional<Template> of(Offer offer) {
        return Optional.ofNullable(compiled.get(offer.definition().name()));
    }

    /** Whether all were compiled, and for these very models. */
    boolean areFor(Function<ModelId, Optional<ServedModel>> models) {
        return faults.isEmpty()
                && compiled.values().stream()
                        .flatMap(template -> template.models().stream())
                        .allMatch(model -> models.apply(model.model().id()).equals(Optional.of(model)));
    }
}
