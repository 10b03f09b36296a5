package dev.trimtab.changes.view;

import dev.trimtab.core.Kernel;
import dev.trimtab.core.log.archive.DeviceArchive;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.TargetId;
import dev.trimtab.queries.past.ArchiveService;
import dev.trimtab.southbound.archive.LaterChanges;
import dev.trimtab.southbound.diff.Nodes;
import dev.trimtab.southbound.records.ChangeLog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Lays a configuration over the newest version of its device, so that a page has the device's value where Trimtab has none. Thread-safe. */
public record DeviceOverlay(Kernel kernel) {
    /** Changes with each version of a target, and reads no file. */
    public long stamp(TargetId target) {
        return archive().stamp(target);
    }

    /** Takes the present configuration or that of a draft. The result is empty if the archive has no version, and has no access control. */
    public Optional<TargetSnapshot> of(TargetSnapshot shown) {
        TargetSnapshot present = kernel.targets()
                .find(shown.target())
                .map(view -> view.snapshot())
                .filter(one -> one.model().equals(shown.model()))
                .orElse(null);
        if (present == null) {
            return Optional.empty();
        }
        var later = new LaterChanges(
                archive(), new ChangeLog(kernel.store(), kernel.transactions().earlierTargets()));
        List<Edit> deleted = TreeEdits.edits(shown.model(), present.root(), shown.root()).stream()
                .filter(Edit.Delete.class::isInstance)
                .toList();
        return new ArchiveService(kernel)
                .at(present, Instant.MAX, present.served())
                .map(version -> Nodes.written(later.upTo(version, present).snapshot(), deleted))
                .map(device -> Nodes.changed(
                        Nodes.with(shown, device.intended()),
                        draft -> TreeEdits.merge(draft, shown.model(), Instance.root(shown.model()), shown.root())));
    }

    private DeviceArchive archive() {
        return new DeviceArchive(kernel.store(), kernel.clock());
    }
}
