package dev.trimtab.core.target.catalog;

import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * One permission of a role, as the configuration of {@code system} has it.
 *
 * @param entry its place there
 * @param leaves its values by the name of their leaf
 */
public record RolePermission(Path entry, Map<String, List<String>> leaves) {
    static final Path ROLES = Path.parse("/system/roles/role");

    /** The permissions of the role with these keys; none if there is no such role. */
    static List<RolePermission> of(CatalogList roles, Map<String, String> keys, @Nullable NormalizedNode root) {
        Map<PathElement, Map<String, List<String>>> all = new TreeMap<>(Comparator.comparing(PathElement::toString));
        roles.find(keys, root).orElse(Map.of()).forEach((path, values) -> {
            List<PathElement> elements = path.elements();
            if (elements.size() == 2 && elements.getFirst().name().equals("permission")) {
                all.computeIfAbsent(elements.getFirst(), _ -> new HashMap<>())
                        .put(elements.getLast().name(), values);
            }
        });
        Path role = ROLES.parent().child(new PathElement("role", keys));
        return all.entrySet().stream()
                .map(permission -> new RolePermission(role.child(permission.getKey()), permission.getValue()))
                .toList();
    }

    List<String> values(String leaf) {
        return leaves.getOrDefault(leaf, List.of());
    }

    /** Whether it is for all targets but {@code system}. */
    boolean isForAllTargets() {
        return leaves.containsKey("all-targets");
    }

    List<PathRule> rules(PathRule.Effect effect) {
        return values(effect == PathRule.Effect.ALLOW ? "allow" : "deny").stream()
                .flatMap(text -> path(text).stream())
                .map(path -> new PathRule(effect, path))
                .toList();
    }

    /** Empty for a text that fits the pattern of its type and is no path, such as one with the same key twice. */
    public static Optional<Path> path(String text) {
        try {
            return Optional.of(Path.parse(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Whether it allows {@code action} on all of {@code place}, on every target that {@code other} is for. */
    boolean allows(String action, Path place, RolePermission other) {
        boolean hasTargets = isForAllTargets()
                ? !other.values("target").contains(TargetId.SYSTEM.value())
                : !other.isForAllTargets()
                        && values("target").containsAll(other.values("target"))
                        && values("label").containsAll(other.values("label"));
        return hasTargets
                && values("action").contains(action)
                && new PolicyDecision(Stream.of(PathRule.Effect.values())
                                .flatMap(effect -> rules(effect).stream())
                                .toList())
                        .allows(place);
    }
}
