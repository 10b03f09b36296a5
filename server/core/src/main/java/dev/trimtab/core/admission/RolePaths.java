package dev.trimtab.core.admission;

import com.google.common.collect.ImmutableMap;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.target.catalog.RolePermission;
import dev.trimtab.core.target.catalog.RoleSettings;
import dev.trimtab.core.target.catalog.RoleSettings.Permission;
import dev.trimtab.core.target.catalog.RoleSettings.Role;
import dev.trimtab.core.target.catalog.RoleSettings.Selector;
import dev.trimtab.core.target.catalog.TargetEntries;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** The {@code allow} and the {@code deny} paths of each permission of a role. */
final class RolePaths {
    private final SystemSection<RoleSettings> roles;
    private final SystemSection<TargetEntries> targets;

    RolePaths(LoadedModel system) {
        this.roles = SystemSection.of(system, "roles", RoleSettings.class);
        this.targets = SystemSection.of(system, "targets", TargetEntries.class);
    }

    List<RulePaths> in(@Nullable NormalizedNode system) {
        List<RulePaths> rules = new ArrayList<>();
        for (Role role : roles.in(system).roles()) {
            Path entry = entry(role);
            for (Permission permission : role.permissions()) {
                ImmutableMap.of("allow", permission.allow(), "deny", permission.deny())
                        .forEach((effect, paths) -> rules.add(new RulePaths(
                                "'" + effect + "' in permission " + permission.name() + " of role " + role.name(),
                                entry,
                                paths.stream()
                                        .flatMap(text -> RolePermission.path(text).stream())
                                        .collect(Collectors.toSet()),
                                (target, _) -> selects(permission.selector(), target, system))));
            }
        }
        return rules;
    }

    /** A warning for each permission that allows nothing. */
    Map<Path, String> withoutAllow(@Nullable NormalizedNode system) {
        Map<Path, String> warnings = new LinkedHashMap<>();
        for (Role role : roles.in(system).roles()) {
            role.permissions().stream()
                    .filter(permission -> permission.allow().isEmpty())
                    .forEach(permission -> warnings.put(
                            entry(role).child(new PathElement("permission", Map.of("name", permission.name()))),
                            "The permission " + permission.name() + " of role " + role.name()
                                    + " has no 'allow', so it allows nothing. Add a path, or / for everything."));
        }
        return warnings;
    }

    private static Path entry(Role role) {
        return Path.parse("/system/roles").child(new PathElement("role", Map.of("name", role.name())));
    }

    private boolean selects(Selector selector, TargetId target, @Nullable NormalizedNode system) {
        return selector.allTargets()
                || selector.targets().contains(target.value())
                || (!selector.labels().isEmpty()
                        && targets.in(system).targets().stream()
                                .filter(one -> one.name().equals(target))
                                .flatMap(one -> one.labels().stream())
                                .anyMatch(label -> selector.labels().contains(label.name() + "=" + label.value())));
    }
}
