package dev.trimtab.access.policy;

import com.google.common.collect.Sets;
import dev.trimtab.access.identity.AccountGroups;
import dev.trimtab.access.policy.AccessSettings.BindingEntries;
import dev.trimtab.core.admission.AdmissionCheck;
import dev.trimtab.core.admission.SnapshotChange;
import dev.trimtab.core.admission.Verdict;
import dev.trimtab.core.admission.Write;
import dev.trimtab.core.authz.Check;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.target.catalog.RoleSettings;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Removes the roles for a target together with the target, so that a later target of the same name is open to nobody by accident. Such roles are
 * the groups {@code ROLE@TARGET} of accounts, and the bindings and permissions that name the target. Thread-safe.
 */
public final class TargetRoles implements AdmissionCheck {
    private static final int NAMED_MAX = 5;
    private static final Path BINDINGS = Path.parse("/system/bindings");
    private static final Path ROLES = Path.parse("/system/roles");

    private final Targets targets;
    private final AccountGroups groups;
    private final SystemSection<BindingEntries> bindings;
    private final SystemSection<RoleSettings> roles;

    public TargetRoles(RecordStore store, Targets targets) {
        this.targets = targets;
        this.groups = new AccountGroups(store);
        this.bindings = SystemSection.of(targets, "bindings", BindingEntries.class);
        this.roles = SystemSection.of(targets, "roles", RoleSettings.class);
    }

    @Override
    public Check place() {
        return Check.RECORDS;
    }

    @Override
    public Verdict check(Write write) {
        if (write.command().dryRun() || !write.changesSystem()) {
            return Verdict.ALLOW;
        }
        Set<String> removed = write.removedSettings().stream()
                .map(settings -> settings.target().value())
                .collect(Collectors.toSet());
        return removed.isEmpty() ? Verdict.ALLOW : new Verdict.Allow(groups.leaving(groupsFor(removed)));
    }

    private static Predicate<String> groupsFor(Set<String> targets) {
        return group -> group.contains("@") && targets.contains(group.substring(group.lastIndexOf('@') + 1));
    }

    /** A binding or a permission that selects nothing else goes as a whole, since it may not be empty. */
    @Override
    public List<Operation> goingWith(Set<TargetId> removed) {
        Set<String> names = removed.stream().map(TargetId::value).collect(Collectors.toSet());
        List<Operation> operations = new ArrayList<>();
        selections(targets.require(TargetId.SYSTEM).snapshot().root()).forEach((entry, selector) -> {
            List<Value> gone = Sets.intersection(selector.targets(), names).stream()
                    .sorted()
                    .<Value>map(Value.Text::new)
                    .toList();
            if (!gone.isEmpty()) {
                operations.add(
                        gone.size() == selector.targets().size()
                                        && selector.labels().isEmpty()
                                ? new Operation.Delete(TargetId.SYSTEM, entry)
                                : new Operation.Values(
                                        TargetId.SYSTEM, entry.child("target"), new Value.Sequence(gone), true));
            }
        });
        return operations;
    }

    private Map<Path, RoleSettings.Selector> selections(@Nullable NormalizedNode system) {
        Map<Path, RoleSettings.Selector> all = new LinkedHashMap<>();
        bindings.in(system).bindings().forEach(one -> all.put(entry(BINDINGS, "binding", one.name()), one.selector()));
        roles.in(system)
                .roles()
                .forEach(role -> role.permissions()
                        .forEach(one -> all.put(
                                entry(entry(ROLES, "role", role.name()), "permission", one.name()), one.selector())));
        return all;
    }

    private static Path entry(Path parent, String list, String name) {
        return parent.child(new PathElement(list, Map.of("name", name)));
    }

    @Override
    public boolean knowsEffectsIn(ModelId model) {
        return model.equals(SystemModel.ID);
    }

    @Override
    public List<DestructiveEffect> effects(SnapshotChange trees, TargetChange change) {
        if (change.edits().stream()
                .noneMatch(edit ->
                        edit instanceof Edit.Delete && edit.path().elements().size() <= 3)) {
            return List.of();
        }
        var catalog = new TargetCatalog(trees.after().served());
        Set<TargetId> known =
                targets.all().stream().map(view -> view.snapshot().target()).collect(Collectors.toSet());
        Set<String> removed = catalog
                .touched(change.edits(), known, trees.after().root())
                .stream()
                .filter(target -> catalog.find(target, trees.before().root()).isPresent()
                        && catalog.find(target, trees.after().root()).isEmpty())
                .map(TargetId::value)
                .collect(Collectors.toSet());
        List<DestructiveEffect> effects = new ArrayList<>();
        List<String> members = removed.isEmpty() ? List.of() : groups.members(groupsFor(removed));
        if (!members.isEmpty()) {
            effects.add(effect(
                    BINDINGS,
                    "takes the roles for the removed target from "
                            + String.join(
                                    ", ", members.stream().limit(NAMED_MAX).toList())
                            + (members.size() > NAMED_MAX ? " and " + (members.size() - NAMED_MAX) + " more" : "")
                            + "; an undo does not give these roles back"));
        }
        Map<Path, RoleSettings.Selector> after = selections(trees.after().root());
        selections(trees.before().root()).forEach((entry, selector) -> {
            Set<String> staying = after.containsKey(entry) ? after.get(entry).targets() : Set.of();
            if (Sets.difference(selector.targets(), staying).stream().anyMatch(removed::contains)) {
                effects.add(effect(entry, "takes the removed target out of " + entry));
            }
        });
        return effects;
    }

    private static DestructiveEffect effect(Path path, String text) {
        return new DestructiveEffect(TargetId.SYSTEM, "", "", DestructiveEffect.Kind.DELETE, path, text);
    }
}
