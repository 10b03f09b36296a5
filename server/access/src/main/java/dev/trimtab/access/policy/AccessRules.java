package dev.trimtab.access.policy;

import dev.trimtab.core.authz.Principal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The roles and bindings that are configured, with labels resolved to the names of targets. Immutable.
 *
 * @param roles the permissions of each role by its name
 * @param ofUsers the bindings that name a user
 * @param ofGroups the bindings that name a group
 * @param loops the targets of each control loop, by the name of its account
 */
record AccessRules(
        Map<String, List<Permission>> roles,
        Map<String, List<Binding>> ofUsers,
        Map<String, List<Binding>> ofGroups,
        Map<String, List<String>> loops) {
    static final AccessRules NONE = new AccessRules(Map.of(), Map.of(), Map.of(), Map.of());

    private static final String LOOP_OPERATOR = "loop-operator";

    /**
     * One permission of a role.
     *
     * @param targets empty for all but the server's own
     */
    record Permission(List<String> actions, List<String> allow, List<String> deny, Optional<Set<String>> targets) {}

    /**
     * A role that is given to somebody.
     *
     * @param targets empty for all that the role speaks of
     */
    record Binding(String name, String role, Optional<Set<String>> targets) {}

    List<Binding> bindingsOf(Principal principal) {
        if (ofUsers.isEmpty() && ofGroups.isEmpty() && loops.isEmpty()) {
            return List.of();
        }
        List<Binding> bindings = new ArrayList<>(ofUsers.getOrDefault(principal.subject(), List.of()));
        principal.groups().stream().sorted().forEach(group -> bindings.addAll(ofGroups.getOrDefault(group, List.of())));
        loopBinding(principal).ifPresent(bindings::add);
        return bindings.stream().distinct().toList();
    }

    /**
     * The group {@code loop-operator@TARGET} gives the role {@code operator} only while the account's loop has that target, so that
     * its rights end with its guard rails. A configured role with this name keeps its meaning.
     */
    private Optional<Binding> loopBinding(Principal principal) {
        Set<String> targets = loops.getOrDefault(principal.subject(), List.of()).stream()
                .filter(target -> principal.groups().contains(LOOP_OPERATOR + "@" + target))
                .collect(Collectors.toSet());
        return targets.isEmpty() || roles.containsKey(LOOP_OPERATOR)
                ? Optional.empty()
                : Optional.of(new Binding("of loop " + principal.subject(), "operator", Optional.of(targets)));
    }

    /** The configured roles that groups, written ROLE or ROLE@TARGET, and bindings name. */
    Map<String, List<Permission>> rolesOf(Collection<String> groups, List<Binding> bindings) {
        Map<String, List<Permission>> named = new TreeMap<>();
        if (!roles.isEmpty()) {
            groups.forEach(group -> add(named, group.split("@", 2)[0]));
            bindings.forEach(binding -> add(named, binding.role()));
        }
        return named;
    }

    private void add(Map<String, List<Permission>> named, String role) {
        Optional.ofNullable(roles.get(role)).ifPresent(permissions -> named.put(role, permissions));
    }

    /** Collects bindings by those who have them. */
    static Map<String, List<Binding>> by(Map<Binding, List<String>> holders) {
        Map<String, List<Binding>> by = new HashMap<>();
        holders.forEach((binding, names) -> names.forEach(
                name -> by.computeIfAbsent(name, _ -> new ArrayList<>()).add(binding)));
        return by;
    }
}
