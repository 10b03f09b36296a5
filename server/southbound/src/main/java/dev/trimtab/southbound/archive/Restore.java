package dev.trimtab.southbound.archive;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.trimtab.claims.Claims;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonReader;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.diff.ChangedPaths;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.DeviceAccounts;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.MissingNodes;
import dev.trimtab.southbound.records.BackendRecords;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The plan that brings a device back to an archived version. It imports the paths that differ, and then edits them, so an undo of the edits
 * gives the device back what it had. Source: ADR 202.
 *
 * @param imported has no operations if the configuration has all of those places as the device does
 * @param managed the nodes that the configuration has afterwards, and lacks now
 * @param unrestored the nodes that stay as they are, by the reason
 * @param ofServices the nodes that differ and stay too, because services own them
 * @param isPlaceFound see {@link RestorePlace#isFound}
 */
public record Restore(
        MissingNodes.Found imported,
        List<Edit> edits,
        List<Path> managed,
        SetMultimap<String, Path> unrestored,
        List<Path> ofServices,
        List<DestructiveEffect> effects,
        boolean isPlaceFound) {
    /**
     * What a device is to get.
     *
     * @param version in the model of the configuration
     * @param isOfOtherLogin whether another login has read it, which may have seen less
     * @param place nothing outside it is restored
     * @param staysSecret selects the secret values and entries that the user may not restore
     */
    public record Wanted(ArchivedDevice version, boolean isOfOtherLogin, Path place, Predicate<Match> staysSecret) {}

    /**
     * Plans a restore.
     *
     * @param found all that the device has now
     */
    public static Restore of(
            TargetSnapshot present, Claims claims, DeviceConfiguration found, BackendRecords records, Wanted wanted) {
        TargetSnapshot shown = found.snapshot(present);
        SetMultimap<String, Path> unrestored = LinkedHashMultimap.create();
        var place = RestorePlace.of(wanted.place(), shown, wanted.version().snapshot());
        TargetSnapshot goal = goal(shown, found, wanted, place.nodes(), unrestored);
        unrestored.values().removeIf(node -> !place.overlaps(node));
        var services = new ServiceValues(present, claims);
        TargetSnapshot device = services.in(shown);
        List<Edit> edits = TreeParts.edits(device, services.in(goal, shown)).stream()
                .filter(edit -> place.overlaps(edit.path()))
                .toList();
        List<Edit> adopted = adopted(present, device, edits);
        TargetSnapshot start = Nodes.written(present, adopted);
        MissingNodes.Found missing = new MissingNodes(
                        start,
                        operations(present, edits).toList(),
                        Set.copyOf(records.partial().paths()),
                        Set.of(),
                        _ -> true)
                .at(found.withLearned(present), List.of(start));
        records.partial().requireRoom(missing.partial());
        var imported = new MissingNodes.Found(
                Stream.concat(adopted.stream().map(Edit::path), missing.places().stream())
                        .toList(),
                Stream.concat(operations(present, adopted), missing.operations().stream())
                        .toList(),
                Set.of(),
                missing.partial(),
                missing.completed());
        TargetSnapshot after = Nodes.written(device, edits);
        List<Path> managed = Stream.concat(
                        imported.places().stream(), edits.stream().map(Edit::path))
                .filter(node ->
                        Nodes.at(present, node).size() < Nodes.at(after, node).size())
                .toList();
        return new Restore(
                imported,
                edits,
                ChangedPaths.outermost(managed),
                unrestored,
                services.differing(shown, goal).stream().filter(place::overlaps).toList(),
                Stream.concat(accounts(device, after).stream(), unreadable(device, found, edits))
                        .toList(),
                place.isFound());
    }

    /** Whether an edit, which may be one of another model, can be made and taken back in a model. */
    public static boolean fits(Edit edit, LoadedModel model) {
        Instance at = Nodes.instance(model, edit.path()).orElse(null);
        return at != null
                && values(edit).allMatch(json -> {
                    Decoded read = JsonReader.read(model, at, json.getBytes(StandardCharsets.UTF_8), true, Content.ALL);
                    return read.node() != null && read.violations().isEmpty();
                });
    }

    /** Returns the JSON before and after an edit. */
    public static Stream<String> values(Edit edit) {
        return Stream.concat(
                Stream.ofNullable(edit.before()),
                edit instanceof Edit.Put put ? Stream.of(put.json()) : Stream.empty());
    }

    private static Stream<Operation> operations(TargetSnapshot present, List<Edit> edits) {
        return edits.stream().map(edit -> Operation.of(present.target(), edit));
    }

    /**
     * Returns the version to restore. Where the version has skipped a node, the device's current value is kept, since an unread node may
     * have existed.
     *
     * @param named the nodes that the user has named. Such a value is restored even if it seems to change by itself
     */
    private static TargetSnapshot goal(
            TargetSnapshot device,
            DeviceConfiguration found,
            Wanted wanted,
            Set<Path> named,
            SetMultimap<String, Path> unrestored) {
        ArchivedDevice then = wanted.version();
        SchemaNode root = device.model().root();
        TargetSnapshot version = Nodes.with(device, then.snapshot().intended());
        Set<Path> unread = new HashSet<>();
        Map<Path, String> fixed = new HashMap<>();
        for (DeviceVersion.Skipped one : then.skipped()) {
            if (one.isHashed() || (one.isRestless() && !named.contains(one.path()))) {
                fixed.put(one.path(), one.reason());
            } else if (!one.isRestless()) {
                unrestored.put(one.reason(), one.path());
                unread.add(one.place(root));
            }
        }
        skipped(found).forEach(node -> fixed.put(node, "what the device has there now cannot be read"));
        List<Edit> kept = new ArrayList<>();
        TreeParts.differing(device, version, Instance.root(device.model()), at -> {
            boolean wasThere = version.read(at.id()).isPresent();
            String reason = fixed.get(at.path());
            if (!wasThere && (then.origin() == null || !Nodes.isKnown(then.origin(), at.path()))) {
                reason = "the model of that time did not describe it";
            } else if (!wasThere && wanted.isOfOtherLogin()) {
                reason = "another login has read that version, and may not have seen it";
            } else if (Stream.of(version, device)
                    .flatMap(side -> side.read(at.id()).stream())
                    .anyMatch(node -> wanted.staysSecret().test(new Match(at, node)))) {
                reason = "you may not restore this secret";
            }
            if (reason != null) {
                unrestored.put(reason, at.path());
            }
            boolean stays = reason != null || (!wasThere && Nodes.isWithin(at.path(), unread));
            if (stays) {
                kept.add(TreeParts.as(device, at));
            }
            // An entry that the version lacks goes as a whole, unless something in it was skipped.
            return !stays && (wasThere || unread.stream().anyMatch(at.path()::contains));
        });
        return withoutOpenAccounts(TreeParts.written(version, kept, device), device, unrestored);
    }

    /** Leaves out the accounts that the device lacks and that would come without their password, since anybody might log in to those. */
    private static TargetSnapshot withoutOpenAccounts(
            TargetSnapshot goal, TargetSnapshot device, SetMultimap<String, Path> unrestored) {
        List<Instance> known = DeviceAccounts.of(goal);
        List<Path> open = unrestored.values().stream()
                .filter(node -> Nodes.instance(goal.model(), node)
                        .filter(at -> DeviceAccounts.isPassword(at.schema())
                                && goal.read(at.id()).isEmpty())
                        .isPresent())
                .flatMap(password -> known.stream()
                        .filter(account -> account.path().contains(password))
                        .findFirst()
                        .or(() -> Nodes.entityAround(goal.model(), password).filter(Instance::isEntry))
                        .stream())
                .filter(account -> goal.read(account.id()).isPresent()
                        && device.read(account.id()).isEmpty())
                .map(Instance::path)
                .distinct()
                .toList();
        unrestored.putAll("the account would lack its password", open);
        return Nodes.written(
                goal,
                open.stream().<Edit>map(account -> new Edit.Delete(account, "")).toList());
    }

    /** Returns the effects of deleting entries with nodes that cannot be imported. Such an entry goes whole. */
    private static Stream<DestructiveEffect> unreadable(
            TargetSnapshot device, DeviceConfiguration found, List<Edit> edits) {
        return edits.stream()
                .filter(Edit.Delete.class::isInstance)
                .map(Edit::path)
                .filter(entry -> skipped(found).anyMatch(node -> Nodes.isWithin(node, entry)))
                .map(entry -> effect(
                        device,
                        DestructiveEffect.Kind.OVERWRITE,
                        "deletes nodes that no undo can give back, with the entry ",
                        entry));
    }

    private static Stream<Path> skipped(DeviceConfiguration found) {
        return found.foreign().stream()
                .filter(one -> !Set.of("misfit", "leaf-list").contains(one.rule()))
                .map(one -> one.path());
    }

    /**
     * Returns the device's values that are imported first: drift at the edited nodes, and values of others in configured entries.
     * {@link MissingNodes} finds the whole entries to import.
     */
    private static List<Edit> adopted(TargetSnapshot present, TargetSnapshot device, List<Edit> edits) {
        return edits.stream()
                .map(edit -> PathResolver.logged(present.model(), edit.path()))
                .filter(at -> present.read(at.id()).isPresent()
                        || (!Nodes.isEntity(at)
                                && Nodes.entityAround(present.model(), at.path()).stream()
                                        .allMatch(entry ->
                                                present.read(entry.id()).isPresent())))
                .filter(at -> !UserOrder.isSame(
                        present.read(at.id()).orElse(null), device.read(at.id()).orElse(null)))
                .map(at -> TreeParts.as(device, at))
                .toList();
    }

    /**
     * Returns the effects of the restore on accounts. An old version may have the account of somebody who has left, and may lack that of
     * the server itself.
     */
    private static List<DestructiveEffect> accounts(TargetSnapshot before, TargetSnapshot after) {
        Set<Path> all = Stream.of(before, after)
                .flatMap(tree -> DeviceAccounts.of(tree).stream())
                .map(Instance::path)
                .collect(Collectors.toCollection(HashSet::new));
        List<DestructiveEffect> effects = new ArrayList<>();
        TreeParts.differing(before, after, Instance.root(before.model()), at -> {
            Path path = at.path();
            boolean comes = before.read(at.id()).isEmpty();
            boolean goes = after.read(at.id()).isEmpty();
            if (DeviceAccounts.looksLikeAccount(at)) {
                all.add(path);
            }
            if (all.contains(path) && (comes || goes)) {
                effects.add(
                        goes
                                ? effect(before, DestructiveEffect.Kind.DELETE, "deletes the account ", path)
                                : effect(before, DestructiveEffect.Kind.RESUME, "revives the account ", path));
                return false;
            }
            if (Nodes.isWithin(path, all)
                    && (DeviceAccounts.isPassword(at.schema())
                            || DeviceAccounts.isCredential(goes ? before : after, path))) {
                effects.add(
                        goes
                                ? effect(before, DestructiveEffect.Kind.DELETE, "deletes the password or key ", path)
                                : effect(before, DestructiveEffect.Kind.RESUME, "revives the password or key ", path));
            }
            return true;
        });
        return effects;
    }

    private static DestructiveEffect effect(
            TargetSnapshot device, DestructiveEffect.Kind kind, String text, Path node) {
        return new DestructiveEffect(
                device.target(),
                BackendId.DEFAULT,
                "",
                kind,
                node,
                text + SecretKeys.masked(device.model().root(), node));
    }
}
