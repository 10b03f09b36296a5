package dev.trimtab.southbound.archive;

import dev.trimtab.claims.NodeKey;
import dev.trimtab.core.authz.RulePattern;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.records.BackendContext;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Compares what a device has with its newest version, and tells the server's edits from those at the device.
 *
 * @param given the configuration that the device has confirmed
 * @param writes since the last read
 */
record NextVersion(
        BackendContext context,
        DeviceArchive archive,
        TargetSnapshot given,
        OwnWrites writes,
        RestlessValues restless) {
    /** The nodes that one transaction has changed, with their parents. */
    private record Change(TargetSnapshot before, TargetSnapshot after, List<Edit> edits, Lineage lineage) {}

    /**
     * One whole read of the device.
     *
     * @param authors those of the device's events since the read before
     * @param announced the times of the edits that the device has announced since the newest version
     */
    record Read(
            DeviceConfiguration found, String login, Backend.Habits habits, Authors authors, List<Instant> announced) {}

    /** Returns empty if nothing is new. */
    Optional<DeviceVersion.Content> of(Read read) {
        List<DeviceVersion.Skipped> skipped = unfit(read.found());
        TargetSnapshot device = withoutWriteOnly(read.found().snapshot(given), skipped);
        noteHashes(device, read.habits(), skipped);
        DeviceVersion newest = versions().findFirst().orElse(null);
        DeviceVersion last =
                newest != null && newest.model().equals(given.model().id()) ? newest : null;
        ArchivedDevice before = last == null ? null : decoded(last);
        List<Edit> all = before == null ? List.of() : TreeParts.edits(before.snapshot(), device);
        List<Change> changes = last == null || all.isEmpty() ? List.of() : changesSince(last.revision());
        Map<Boolean, List<Edit>> byOwner =
                all.stream().collect(Collectors.partitioningBy(edit -> isOwn(edit, changes)));
        List<Edit> own = byOwner.getOrDefault(true, List.of());
        List<Edit> others = byOwner.getOrDefault(false, List.of());

        Instant now = context.clock().instant();
        if (before != null) {
            restless.resume(before, now);
        }
        Set<Path> uncompared = restless.after(
                device, managed(), read.authors().equals(Authors.NONE) ? others : List.of(), named(device), now);
        uncompared.forEach(path -> skipped.add(new DeviceVersion.Skipped(path, DeviceVersion.Skipped.RESTLESS)));
        if (last != null
                && before != null
                && last.login().equals(read.login())
                && all.stream().map(Edit::path).allMatch(uncompared::contains)
                && Set.copyOf(before.skipped()).equals(Set.copyOf(skipped))
                && !lacksLaterChanges(before)) {
            return Optional.empty();
        }

        var after = new ArchivedDevice(now, given.model(), device, skipped);
        Predicate<Edit> isKnown =
                edit -> before != null && !before.hasSkipped(edit.path()) && !after.hasSkipped(edit.path());
        // What comes or goes with another login may have been there all the time.
        boolean seesTheSame =
                last == null || last.login().isEmpty() || last.login().equals(read.login());
        List<Edit> atDevice = others.stream()
                .filter(isKnown.and(edit -> seesTheSame || (edit instanceof Edit.Put && edit.before() != null)))
                .toList();
        Authors named = atDevice.isEmpty() ? Authors.NONE : read.authors();
        return Optional.of(new DeviceVersion.Content(
                new DeviceVersion.Configuration(
                        new String(Difference.json(given.model().root(), device.root()), StandardCharsets.UTF_8),
                        skipped),
                last == null ? null : last.time(),
                given.model().id(),
                given.revision(),
                context.connection().isObserved(),
                own.stream().filter(isKnown).toList(),
                atDevice,
                named.named().stream()
                        .map(one -> new DeviceVersion.Author(one.user(), one.source()))
                        .toList(),
                named.hasOthers(),
                newest != null
                        && (newest.isDoubted()
                                || last == null
                                || others.stream().anyMatch(this::mayLose))
                        && !(newest.isDoubted() && !own.isEmpty() && hasReplacement(changes))
                        && isDoubted(after, newest, before, own),
                read.login(),
                read.announced()));
    }

    /** With an added model, a misfit is only state or a default. A repeated value of a leaf-list is there once. */
    private List<DeviceVersion.Skipped> unfit(DeviceConfiguration found) {
        boolean isIncluded = context.isIncluded(given);
        return found.foreign().stream()
                .filter(one -> (isIncluded || !one.rule().equals("misfit"))
                        && !one.rule().equals("leaf-list"))
                .map(one -> new DeviceVersion.Skipped(one.path(), one.rule()))
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
    }

    private Stream<DeviceVersion> versions() {
        return archive.of(given.target(), context.log().addedBy(given.target()), Long.MAX_VALUE);
    }

    private ArchivedDevice decoded(DeviceVersion version) {
        return ArchivedDevice.of(version, archive.configuration(version), given.model(), given.served());
    }

    /** The configuration of an observed device is only a copy. */
    private TargetSnapshot managed() {
        return context.connection().isObserved() ? Nodes.empty(given) : given;
    }

    private Stream<Path> named(TargetSnapshot device) {
        List<RulePattern> patterns = context.connection().drift().notCompared();
        Stream.Builder<Path> values = Stream.builder();
        if (!patterns.isEmpty()) {
            TreeParts.walk(device, (path, _, _) -> {
                if (!path.hasWildcard() && patterns.stream().anyMatch(pattern -> pattern.covers(path))) {
                    values.add(path);
                }
            });
        }
        return values.build();
    }

    /** @param before the newest version, if it is decoded already */
    private boolean isDoubted(
            ArchivedDevice device, DeviceVersion newest, @Nullable ArchivedDevice before, List<Edit> own) {
        Set<Path> written = own.stream()
                .filter(NextVersion::removes)
                .map(Edit::path)
                .collect(Collectors.toCollection(HashSet::new));
        for (var older = versions().iterator(); older.hasNext(); ) {
            DeviceVersion version = older.next();
            if (!version.isDoubted()) {
                ArchivedDevice good = before != null && !newest.isDoubted() ? before : decoded(version);
                return new Doubt(good.snapshot(), written, writes.paths(OwnWrites.Kind.REFILLED), newest.isDoubted())
                        .isRaisedBy(device, managed());
            }
            version.ownEdits().stream().filter(NextVersion::removes).forEach(edit -> written.add(edit.path()));
        }
        return false;
    }

    /** Whether the device has taken another one's place, and nothing was undone since. */
    private static boolean hasReplacement(List<Change> changes) {
        return changes.reversed().stream()
                .map(Change::lineage)
                .takeWhile(lineage -> !lineage.isUndo())
                .anyMatch(lineage -> lineage.is(Lineage.Mark.REPLACES));
    }

    /** Another value of a leaf is no loss. That spares most versions the count. */
    private boolean mayLose(Edit edit) {
        return edit instanceof Edit.Delete
                || (removes(edit)
                        && !Nodes.isValue(
                                PathResolver.logged(given.model(), edit.path()).schema()));
    }

    /** An entry that the server adds again may lack what others had in it, and that is no deletion of the server. */
    private static boolean removes(Edit edit) {
        return edit.before() != null;
    }

    /** An erasure does not reach the archive, so the secrets that can be erased never enter it. They are added to {@code skipped}. */
    static TargetSnapshot withoutWriteOnly(TargetSnapshot device, List<DeviceVersion.Skipped> skipped) {
        if (!device.model().root().hasWriteOnly()) {
            return device;
        }
        List<Edit> deletes = new ArrayList<>();
        TreeParts.walk(device, (path, leaf, _) -> {
            if (leaf.hasWriteOnly() && !leaf.isKey() && !path.hasWildcard()) {
                deletes.add(new Edit.Delete(path, ""));
                skipped.add(new DeviceVersion.Skipped(path, DeviceVersion.Skipped.WRITE_ONLY));
            }
        });
        return Nodes.written(device, deletes);
    }

    private void noteHashes(TargetSnapshot device, Backend.Habits habits, List<DeviceVersion.Skipped> skipped) {
        var hashed = new HashedLeaves(habits, context.connection().drift());
        TreeParts.walk(device, (path, leaf, value) -> {
            if (!leaf.isKey()
                    && !path.hasWildcard()
                    && hashed.isOnlyHash(
                            path, leaf, value, () -> Nodes.json(device, path).equals(Nodes.json(given, path)))) {
                skipped.add(new DeviceVersion.Skipped(path, DeviceVersion.Skipped.HASHED));
            }
        });
    }

    /** Whether a device that still has a version has lost or ignored a later change. Without a new version, it would seem to have that change. */
    private boolean lacksLaterChanges(ArchivedDevice version) {
        return !version.snapshot().revision().equals(given.revision())
                && !TreeParts.edits(
                                version.snapshot(),
                                new LaterChanges(archive, context.log())
                                        .upTo(version, given)
                                        .snapshot())
                        .isEmpty();
    }

    /**
     * Returns the changes that have written to the device since a version. An import writes nothing, and its undo writes only under the
     * policy adopt.
     */
    private List<Change> changesSince(Revision revision) {
        TargetSnapshot empty = Nodes.empty(given);
        return context.log().between(Optional.of(revision), given, Map.of()).stream()
                .filter(one -> (!one.isImportAt(context.id())
                                || (one.lineage().isUndo() && context.policy().adoptsDrift()))
                        && one.change().model().equals(given.model().id()))
                .map(one -> new Change(
                        Nodes.written(empty, TreeEdits.reverse(one.edits())),
                        Nodes.written(empty, one.edits()),
                        one.edits(),
                        one.lineage()))
                .toList();
    }

    /** An edit is the server's if a change or a correction has touched its node, and the device has what that has left there. */
    private boolean isOwn(Edit edit, List<Change> changes) {
        Instance at = PathResolver.logged(given.model(), edit.path());
        List<Change> touching = changes.stream()
                .filter(one -> !UserOrder.isSame(
                        one.before().read(at.id()).orElse(null),
                        one.after().read(at.id()).orElse(null)))
                .toList();
        NormalizedNode configured = given.read(at.id()).orElse(null);
        if (configured == null && isOfOthers(edit, changes)) {
            return true;
        }
        if (touching.isEmpty()
                && !writes.overlaps(OwnWrites.Kind.OVERWRITTEN, edit.path())
                && !writes.overlaps(OwnWrites.Kind.RETRIED, edit.path())
                && !(edit instanceof Edit.Put && writes.overlaps(OwnWrites.Kind.REFILLED, edit.path()))) {
            return false;
        }
        if (!touching.isEmpty() && hasLeft(touching.getLast(), at, edit)) {
            return true;
        }
        if (!(edit instanceof Edit.Put put)) {
            return configured == null;
        }
        if (configured == null) { // an undo gives the device its own value back
            return !touching.isEmpty() && touching.getLast().lineage().isUndo();
        }
        return isResultOf(put, at, configured);
    }

    /** Whether delivery has deleted a node of others, or given it back. After a restart, only the claims on a list still tell of that. */
    private boolean isOfOthers(Edit edit, List<Change> changes) {
        if (edit instanceof Edit.Put) {
            return writes.covers(OwnWrites.Kind.RETURNED, edit.path());
        }
        try {
            return writes.covers(OwnWrites.Kind.DELETED, edit.path())
                    || (!changes.isEmpty()
                            && context.claimsOn(given)
                                    .ownsList(NodeKey.of(edit.path()).list()));
        } catch (BackendUnavailableException e) {
            throw new IllegalStateException("the claims of services are not known yet", e);
        }
    }

    /**
     * Whether the device has the value that a change has left at a node. The undo of an import may have changed the configuration since,
     * but not the device.
     */
    private boolean hasLeft(Change change, Instance at, Edit edit) {
        return edit instanceof Edit.Put put
                ? change.after()
                        .read(at.id())
                        .filter(node -> isResultOf(put, at, node))
                        .isPresent()
                : change.edits().stream()
                        .anyMatch(one -> one instanceof Edit.Delete && Nodes.isWithin(edit.path(), one.path()));
    }

    private boolean isResultOf(Edit.Put put, Instance at, NormalizedNode written) {
        return at.schema().kind() != SchemaNode.Kind.LEAF
                || written.equals(TreeEdits.decode(given.model(), at, put.json()));
    }
}
