package dev.trimtab.southbound.archive;

import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.diff.Difference;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.diff.UserOrder;
import dev.trimtab.southbound.observe.DeviceConfiguration;
import dev.trimtab.southbound.observe.HashedLeaves;
import dev.trimtab.southbound.records.BackendContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Compares what a device has with its newest version, and tells the server's edits from those at the device.
 *
 * @param given the configuration that the device has confirmed
 * @param corrected the drift that the server has overwritten since the newest version
 */
record NextVersion(BackendContext context, DeviceArchive archive, TargetSnapshot given, Set<Path> corrected) {
    private static final JsonWriter.Options CONFIGURED = new JsonWriter.Options(true, false, Content.CONFIG, 0);

    /** The nodes that one transaction has changed, with their parents. */
    private record Change(TargetSnapshot before, TargetSnapshot after, List<Edit> edits, boolean isUndo) {}

    /** Returns empty if nothing is new. */
    Optional<DeviceVersion.Content> of(DeviceConfiguration found, Backend.Habits habits, Authors authors) {
        List<DeviceVersion.Skipped> skipped = new ArrayList<>();
        boolean isIncluded = context.isIncluded(given);
        // With an added model, a misfit is only state or a default. A repeated value of a leaf-list is there once.
        found.foreign().stream()
                .filter(one -> (isIncluded || !one.rule().equals("misfit"))
                        && !one.rule().equals("leaf-list"))
                .map(one -> new DeviceVersion.Skipped(one.path(), one.rule()))
                .distinct()
                .forEach(skipped::add);
        TargetSnapshot device = withoutWriteOnly(found.snapshot(given), skipped);
        noteHashes(device, habits, skipped);
        DeviceVersion last = archive.of(given.target(), context.log().addedBy(given.target()), Long.MAX_VALUE)
                .findFirst()
                .filter(one -> one.model().equals(given.model().id()))
                .orElse(null);
        List<Edit> edits = List.of();
        if (last != null) {
            var before = ArchivedDevice.of(last, archive.configuration(last), given.model(), given.served());
            var after = new ArchivedDevice(last.time(), given.model(), device, skipped);
            List<Edit> all = TreeParts.edits(before.snapshot(), device);
            if (all.isEmpty()
                    && Set.copyOf(before.skipped()).equals(Set.copyOf(skipped))
                    && !lacksLaterChanges(before)) {
                return Optional.empty();
            }
            edits = all.stream()
                    .filter(edit -> !before.hasSkipped(edit.path()) && !after.hasSkipped(edit.path()))
                    .toList();
        }
        List<Change> changes = last == null || edits.isEmpty() ? List.of() : changesSince(last.revision());
        Map<Boolean, List<Edit>> byOwner =
                edits.stream().collect(Collectors.partitioningBy(edit -> isOwn(edit, changes)));
        List<Edit> atDevice = byOwner.getOrDefault(false, List.of());
        Authors named = atDevice.isEmpty() ? Authors.NONE : authors;
        return Optional.of(new DeviceVersion.Content(
                new DeviceVersion.Configuration(
                        new String(Difference.json(given.model().root(), device.root()), StandardCharsets.UTF_8),
                        skipped),
                last == null ? null : last.time(),
                given.model().id(),
                given.revision(),
                context.connection().isObserved(),
                byOwner.getOrDefault(true, List.of()),
                atDevice,
                named.named().stream()
                        .map(one -> new DeviceVersion.Author(one.user(), one.source()))
                        .toList(),
                named.hasOthers(),
                false,
                "",
                List.of()));
    }

    /** An erasure does not reach the archive, so the secrets that can be erased never enter it. They are added to {@code skipped}. */
    static TargetSnapshot withoutWriteOnly(TargetSnapshot device, List<DeviceVersion.Skipped> skipped) {
        if (!device.model().root().hasWriteOnly()) {
            return device;
        }
        List<Edit> deletes = new ArrayList<>();
        Leaves.walk(
                Instance.root(device.model()),
                device.root(),
                CONFIGURED,
                Visibility.ALL,
                Existence.STORED,
                (path, leaf, _) -> {
                    if (leaf.hasWriteOnly() && !leaf.isKey() && !path.hasWildcard()) {
                        deletes.add(new Edit.Delete(path, ""));
                        skipped.add(new DeviceVersion.Skipped(path, DeviceVersion.Skipped.WRITE_ONLY));
                    }
                });
        return Nodes.written(device, deletes);
    }

    private void noteHashes(TargetSnapshot device, Backend.Habits habits, List<DeviceVersion.Skipped> skipped) {
        var hashed = new HashedLeaves(habits, context.connection().drift());
        Leaves.walk(
                Instance.root(device.model()),
                device.root(),
                CONFIGURED,
                Visibility.ALL,
                Existence.STORED,
                (path, leaf, value) -> {
                    if (!leaf.isKey()
                            && !path.hasWildcard()
                            && hashed.isOnlyHash(
                                    path,
                                    leaf,
                                    value,
                                    () -> Nodes.json(device, path).equals(Nodes.json(given, path)))) {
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
                        one.lineage().isUndo()))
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
        if (touching.isEmpty() && corrected.stream().noneMatch(path -> Nodes.overlap(path, edit.path()))) {
            return false;
        }
        if (!touching.isEmpty() && hasLeft(touching.getLast(), at, edit)) {
            return true;
        }
        NormalizedNode configured = given.read(at.id()).orElse(null);
        if (!(edit instanceof Edit.Put put)) {
            return configured == null;
        }
        if (configured == null) { // an undo gives the device its own value back
            return !touching.isEmpty() && touching.getLast().isUndo();
        }
        return isResultOf(put, at, configured);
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
