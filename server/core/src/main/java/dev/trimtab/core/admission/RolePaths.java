package dev.trimtab.core.admission;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.target.catalog.RolePermission;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The {@code allow} and the {@code deny} paths of each permission of a role. */
final class RolePaths {
    private RolePaths() {}

    record Roles(List<Role> roles) {}

    record Role(String name, List<Permission> permissions) {}

    record Permission(
            String name,
            List<String> allow,
            List<String> deny,
            boolean allTargets,
            Set<String> targets,
            Set<String> labels) {}

    record Targets(List<Target> targets) {}

    record Target(String name, List<Label> labels) {}

    record Label(String name, String value) {}

    static List<RulePaths> in(LoadedModel model, @Nullable NormalizedNode system) {
        Supplier<Targets> targets = Suppliers.memoize(
                () -> SystemSection.of(model, "targets", Targets.class).in(system));
        List<RulePaths> rules = new ArrayList<>();
        for (Role role :
                SystemSection.of(model, "roles", Roles.class).in(system).roles()) {
            Path entry = Path.parse("/system/roles").child(new PathElement("role", Map.of("name", role.name())));
            for (Permission permission : role.permissions()) {
                ImmutableMap.of("allow", permission.allow(), "deny", permission.deny())
                        .forEach((effect, paths) -> rules.add(new RulePaths(
                                "'" + effect + "' in permission " + permission.name() + " of role " + role.name(),
                                entry,
                                paths.stream()
                                        .flatMap(text -> RolePermission.path(text).stream())
                                        .collect(Collectors.toSet()),
                                (target, _) -> isFor(permission, target.value(), targets))));
            }
        }
        return rules;
    }

    private static boolean isFor(Permission permission, String target, Supplier<Targets> targets) {
        return permission.allTargets()
                || permission.targets().contains(target)
                || (!permission.labels().isEmpty()
                        && targets.get().targets().stream()
                                .filter(one -> one.name().equals(target))
                                .flatMap(one -> one.labels().stream())
                                .anyMatch(label -> permission.labels().contains(label.name() + "=" + label.value())));
    }
}
