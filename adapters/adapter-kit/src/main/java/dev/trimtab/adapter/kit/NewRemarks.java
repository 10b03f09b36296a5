package dev.trimtab.adapter.kit;

import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;

/** Selects the remarks that the author of a change has to see. Refusals are left to the preview. */
record NewRemarks(LoadedModel model, DataTreeSnapshot before, DataTreeSnapshot after) {

    List<Remark> of(Forecast forecast) {
        Set<Remark> known = Set.copyOf(forecast.before());
        Set<Path> idle = known.stream()
                .filter(remark -> remark.status() != Remark.Status.DIFFERS)
                .map(Remark::path)
                .collect(Collectors.toSet());
        return forecast.after().stream()
                .filter(remark -> remark.status() != Remark.Status.REFUSED)
                .filter(remark -> concernsChange(remark, !known.contains(remark), idle))
                .toList();
    }

    /** @param idle the nodes that were not sent before the change */
    private boolean concernsChange(Remark remark, boolean isNew, Set<Path> idle) {
        boolean isNeeded = remark.status() != Remark.Status.NOT_NEEDED;
        Instance node;
        try {
            node = PathResolver.resolve(model, remark.path());
        } catch (FailureException _) { // it stands for all entries of a list
            return isNew && isNeeded;
        }
        if (node.schema().hasSecrets()) { // a comparison would tell whether a guess was right
            return isNew;
        }
        if (isNeeded) {
            return isNew || !before.readNode(node.id()).equals(after.readNode(node.id()));
        }
        return before.readNode(node.id()).isPresent()
                && !idle.contains(Path.ROOT)
                && Stream.iterate(remark.path(), path -> !path.isRoot(), Path::parent)
                        .noneMatch(idle::contains);
    }
}
