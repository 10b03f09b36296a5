package dev.trimtab.plugin.aether.v2_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Refuses two classifiers of a site that match the same traffic: ONOS would keep only the last one. */
final class FabricClassifiers {
    static final Path PATH = Path.parse("/site/slice/fabric");
    private static final List<String> MATCH =
            List.of("source", "destination", "protocol", "source-port", "destination-port");

    private FabricClassifiers() {}

    static List<Violation> check(SliceChanges site) {
        Map<List<String>, Long> counts = site.after().values().stream()
                .flatMap(fabric -> Json.entries(fabric, "classifier").stream())
                .collect(Collectors.groupingBy(FabricClassifiers::match, Collectors.counting()));
        List<Violation> violations = new ArrayList<>();
        for (Path path : site.written()) {
            for (ObjectNode classifier : Json.entries(site.after(path), "classifier")) {
                if (counts.getOrDefault(match(classifier), 0L) > 1) {
                    violations.add(new Violation(
                            path.child(Json.element("classifier", "name", classifier)),
                            "plugin",
                            null,
                            "Another classifier of the site matches the same traffic.",
                            "classifier-twice"));
                }
            }
        }
        return violations;
    }

    private static List<String> match(JsonNode classifier) {
        return MATCH.stream().map(leaf -> Json.text(classifier, leaf)).toList();
    }
}
