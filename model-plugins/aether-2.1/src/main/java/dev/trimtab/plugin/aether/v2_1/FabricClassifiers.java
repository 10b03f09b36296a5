package dev.trimtab.plugin.aether.v2_1;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Refuses a new or changed classifier that matches the same traffic as another of the site, because ONOS would keep only one of them, or that
 * {@linkplain Classifier#competesWith competes} with another. Stored ones stay valid.
 */
final class FabricClassifiers {
    static final Path PATH = Path.parse("/site/slice/fabric");

    private FabricClassifiers() {}

    static List<Violation> check(SiteChanges site) {
        Map<Path, Classifier> before = classifiers(site.before());
        Map<Path, Classifier> after = classifiers(site.after());
        List<Violation> violations = new ArrayList<>();
        after.forEach((path, classifier) -> {
            if (!classifier.equals(before.get(path))) {
                violation(path, classifier, after.values()).ifPresent(violations::add);
            }
        });
        return violations;
    }

    /** @param all has the classifier itself too */
    private static Optional<Violation> violation(Path path, Classifier classifier, Collection<Classifier> all) {
        if (all.stream().filter(classifier::matchesTheSameAs).count() > 1) {
            return Optional.of(new Violation(
                    path,
                    "plugin",
                    null,
                    "Another classifier of the site matches the same traffic.",
                    "classifier-twice"));
        }
        return all.stream().anyMatch(classifier::competesWith)
                ? Optional.of(new Violation(
                        path,
                        "plugin",
                        null,
                        "Another classifier of the site sends some of this traffic to another slice or class, and the fabric has no"
                                + " order among them. Tell them apart by source, destination, protocol or port.",
                        "classifier-overlap"))
                : Optional.empty();
    }

    private static Map<Path, Classifier> classifiers(Map<Path, JsonNode> fabrics) {
        Map<Path, Classifier> all = new LinkedHashMap<>();
        fabrics.forEach((path, fabric) -> Json.entries(fabric, "classifier")
                .forEach(entry -> all.put(
                        path.child(Json.element("classifier", "name", entry)), Classifier.of(path.toString(), entry))));
        return all;
    }
}
