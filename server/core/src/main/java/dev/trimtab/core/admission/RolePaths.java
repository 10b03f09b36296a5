package dev.trimtab.core.admission;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Suppliers;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.target.catalog.RolePermission;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The {@code allow} and the {@code deny} paths of each permission of a role. */
final class RolePaths {
    private RolePaths() {}

    static List<RulePaths> in(LoadedModel model, @Nullable NormalizedNode system) {
        Supplier<JsonNode> targets =
                Suppliers.memoize(() -> new SystemSection<>(model, "targets", json -> json).in(system));
        List<RulePaths> rules = new ArrayList<>();
        for (JsonNode role :
                new SystemSection<>(model, "roles", json -> json).in(system).path("role")) {
            String name = role.path("name").asText();
            Path entry = Path.parse("/system/roles").child(new PathElement("role", Map.of("name", name)));
            for (JsonNode permission : role.path("permission")) {
                for (String effect : List.of("allow", "deny")) {
                    rules.add(new RulePaths(
                            "'" + effect + "' in permission "
                                    + permission.path("name").asText() + " of role " + name,
                            entry,
                            texts(permission.path(effect))
                                    .flatMap(text -> RolePermission.path(text).stream())
                                    .collect(Collectors.toSet()),
                            (target, _) -> isFor(permission, target.value(), targets)));
                }
            }
        }
        return rules;
    }

    private static boolean isFor(JsonNode permission, String target, Supplier<JsonNode> targets) {
        return permission.has("all-targets")
                || texts(permission.path("target")).anyMatch(target::equals)
                || texts(permission.path("label"))
                        .anyMatch(label -> labels(targets.get(), target).anyMatch(label::equals));
    }

    private static Stream<String> labels(JsonNode targets, String target) {
        return targets.path("target")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(target))
                .flatMap(one -> one.path("label").valueStream())
                .map(label ->
                        label.path("name").asText() + "=" + label.path("value").asText());
    }

    private static Stream<String> texts(JsonNode list) {
        return list.valueStream().map(JsonNode::asText);
    }
}
