package dev.trimtab.feature.telemetry.dial;

import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.TreeDraft;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.spi.node.ImmutableNodes;
import org.opendaylight.yangtools.yang.data.tree.api.DataTree;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeModification;
import org.opendaylight.yangtools.yang.data.tree.api.DataTreeSnapshot;
import org.opendaylight.yangtools.yang.data.tree.api.DataValidationFailedException;

/**
 * The values of all dials in one target. One that Prometheus has not just confirmed is left out.
 *
 * @param transaction of the configuration whose entries they are for
 * @param values of each dial, by the paths of its instances
 * @param overflowing the dials with a sample that the leaf's type cannot hold
 */
record DialValues(LoadedModel model, long transaction, Map<Dial, Map<Path, Object>> values, Set<Dial> overflowing) {
    static DialValues of(TargetView view, Map<Dial, Reading> readings, SitePolls sites) {
        var target = new VisibleTarget(view, Visibility.ALL);
        var all = new DialValues(view.model(), view.snapshot().transaction(), new HashMap<>(), new HashSet<>());
        readings.forEach((dial, reading) -> {
            if (dial.prometheusFrom() != null || !reading.samples().isEmpty()) {
                dial.leaf()
                        .in(view.model())
                        .filter(Dial::canShow)
                        .ifPresent(leaf -> all.add(dial, leaf, reading, sites, target));
            }
        });
        return all;
    }

    private void add(Dial dial, SchemaNode leaf, Reading central, SitePolls sites, VisibleTarget target) {
        for (LabelledLeaf.Labelled instance : dial.leaf().instances(target, Path.ROOT)) {
            Reading reading = dial.site(target.view(), instance.path())
                    .map(site -> sites.of(dial, site))
                    .orElse(central);
            Double sample = reading.sum(instance.series());
            if (sample != null && reading.status() == Dials.Status.OK) {
                Dial.value(leaf, sample)
                        .ifPresentOrElse(
                                value -> values.computeIfAbsent(dial, _ -> new HashMap<>())
                                        .put(instance.path(), value),
                                () -> overflowing.add(dial));
            }
        }
    }

    int count(Dial dial) {
        return values.getOrDefault(dial, Map.of()).size();
    }

    /** As a tree of state; null if there are none. */
    @Nullable DataTreeSnapshot tree() {
        if (values.isEmpty()) {
            return null;
        }
        DataTree tree = model.newOperationalTree();
        var draft = new TreeDraft(tree.takeSnapshot().newModification());
        values.values()
                .forEach(ofDial -> ofDial.forEach((path, value) -> {
                    Instance at = PathResolver.logged(model, path);
                    TreeEdits.put(
                            draft,
                            model,
                            at,
                            ImmutableNodes.leafNode(at.schema().qname(), value));
                }));
        try {
            DataTreeModification modification = draft.finish();
            tree.validate(modification);
            tree.commit(tree.prepare(modification));
            return tree.takeSnapshot();
        } catch (DataValidationFailedException e) {
            throw new IllegalStateException("the dials of model " + model.id() + " do not fit together", e);
        }
    }
}
