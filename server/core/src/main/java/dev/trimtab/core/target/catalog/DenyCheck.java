package dev.trimtab.core.target.catalog;

import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the {@code deny} paths of roles that deny nothing. Whoever wrote one believes that something is protected, so a new one is refused. One
 * that is stored already is logged at the start and stops no other change.
 */
public final class DenyCheck {
    private static final Logger log = LoggerFactory.getLogger(DenyCheck.class);

    private static final String NO_PATH = "is no path; check that no list has a key twice";

    private final ServedModel system;
    private final CatalogList roles;
    private final Supplier<Collection<ServedModel>> models;
    private final @Nullable NormalizedNode root;

    /** @param root the tree of {@code system} that is checked */
    public DenyCheck(ServedModel system, Supplier<Collection<ServedModel>> models, @Nullable NormalizedNode root) {
        this.system = system;
        this.roles = new CatalogList(system, RolePermission.ROLES);
        this.models = models;
        this.root = root;
    }

    /** Logs those of the present configuration. */
    public static void warn(Models models, Targets targets) {
        NormalizedNode root = targets.find(TargetId.SYSTEM)
                .flatMap(view -> view.snapshot().read(YangInstanceIdentifier.of()))
                .orElse(null);
        var check = new DenyCheck(models.system(), models::all, root);
        for (Violation fault : check.violations(check.roles.keys(root), null)) {
            log.atWarn()
                    .addKeyValue("path", fault.path())
                    .addKeyValue("reason", fault.message())
                    .log("a role has a deny path without effect");
        }
    }

    /** Those that {@code edits} add to the tree {@code before}, or take the effect from by allowing more. */
    public List<Violation> of(List<Edit> edits, @Nullable NormalizedNode before) {
        return violations(roles.touched(edits, Set.of(), root), before);
    }

    private List<Violation> violations(Set<Map<String, String>> keys, @Nullable NormalizedNode before) {
        List<Violation> violations = new ArrayList<>();
        for (Map<String, String> key : keys) {
            List<RolePermission> role = RolePermission.of(roles, key, root);
            List<RolePermission> old = RolePermission.of(roles, key, before);
            for (RolePermission permission : role) {
                permission.values("allow").stream()
                        .filter(allow -> RolePermission.path(allow).isEmpty()
                                && old.stream()
                                        .noneMatch(one -> one.values("allow").contains(allow)))
                        .forEach(allow -> violations.add(new Violation(
                                permission.entry().child("allow"),
                                "allow",
                                allow,
                                "'" + allow + "' " + NO_PATH,
                                null)));
                for (String deny : permission.values("deny")) {
                    newFault(deny, permission, role, old)
                            .map(reason -> new Violation(
                                    permission.entry().child("deny"),
                                    "deny",
                                    deny,
                                    "'" + deny + "' " + reason,
                                    "deny-without-effect"))
                            .ifPresent(violations::add);
                }
            }
        }
        return violations;
    }

    private Optional<String> newFault(
            String deny, RolePermission permission, List<RolePermission> role, List<RolePermission> old) {
        Optional<RolePermission> stored = old.stream()
                .filter(one -> one.entry().equals(permission.entry())
                        && one.values("deny").contains(deny))
                .findFirst();
        Path path = RolePermission.path(deny).orElse(null);
        if (path == null) {
            return Optional.of(NO_PATH).filter(_ -> stored.isEmpty());
        }
        if (stored.isPresent()) {
            return allowedElsewhere(path, permission, role)
                    .filter(_ -> allowedElsewhere(path, stored.get(), old).isEmpty());
        }
        return unmatched(path, permission)
                .or(() -> unneeded(path, permission))
                .or(() -> allowedElsewhere(path, permission, role));
    }

    private static Optional<String> unneeded(Path path, RolePermission permission) {
        var deny = new PathRule(PathRule.Effect.DENY, path);
        return permission.rules(PathRule.Effect.ALLOW).stream().anyMatch(deny::overrules)
                ? Optional.empty()
                : Optional.of("has no effect: it is an exception from no 'allow' of this permission."
                        + " A deny counts only in its own permission, and the longest path decides");
    }

    private static Optional<String> allowedElsewhere(Path path, RolePermission permission, List<RolePermission> role) {
        List<String> actions = permission.values("action");
        boolean isAllowed = !actions.isEmpty()
                && actions.stream()
                        .allMatch(action -> role.stream().anyMatch(other -> other.allows(action, path, permission)));
        return isAllowed
                ? Optional.of(
                        "has no effect: another permission of the role allows the same there, and permissions add up")
                : Optional.empty();
    }

    private Optional<String> unmatched(Path path, RolePermission permission) {
        Predicate<ModelId> isMeant = modelsOf(permission);
        List<SchemaNode> nodes = models.get().stream()
                .map(ServedModel::model)
                .filter(model -> isMeant.test(model.id()))
                .flatMap(model -> matches(model.root(), path.elements()))
                .toList();
        if (nodes.isEmpty()) {
            return Optional.of("matches nothing in the models of the permission's targets;"
                    + " check its names and keys, or add the model first");
        }
        return nodes.stream().allMatch(SchemaNode::isKey)
                ? Optional.of("has no effect: the keys of an entry are shown with the entry; deny the entry")
                : Optional.empty();
    }

    /** Every version of the models of the named targets; every model, where the targets are not all known yet. */
    private Predicate<ModelId> modelsOf(RolePermission permission) {
        String own = system.model().id().name();
        var catalog = new TargetCatalog(system);
        Set<String> names = new HashSet<>();
        boolean isOpen =
                permission.isForAllTargets() || !permission.values("label").isEmpty();
        for (String target : permission.values("target")) {
            Optional<String> model = target.equals(TargetId.SYSTEM.value())
                    ? Optional.of(own)
                    : catalog.find(new TargetId(target), root)
                            .map(settings -> settings.model().name());
            model.ifPresent(names::add);
            isOpen |= model.isEmpty();
        }
        boolean anyOther = isOpen;
        return id -> names.contains(id.name()) || (anyOther && !id.name().equals(own));
    }

    /** The nodes that a rule's path names: rules have no modules, and are compared with keys in canonical form. */
    public static Stream<SchemaNode> matches(SchemaNode node, List<PathElement> path) {
        if (path.isEmpty()) {
            return Stream.of(node);
        }
        PathElement first = path.getFirst();
        return Stream.concat(node.children().stream(), node.actions().stream().map(SchemaAction::input))
                .filter(child -> child.name().equals(first.name()))
                .filter(child ->
                        first.keys().entrySet().stream().allMatch(key -> hasKey(child, key.getKey(), key.getValue())))
                .flatMap(child -> matches(child, path.subList(1, path.size())));
    }

    private static boolean hasKey(SchemaNode list, String name, String value) {
        return list.keyNodes().stream()
                .anyMatch(key -> key.name().equals(name)
                        && key.type().takes(value)
                        && key.type().canonical(key.type().parse(value)).equals(value));
    }
}
