package dev.trimtab.feature.services.status;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.template.Controls;
import dev.trimtab.feature.services.template.Template;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.opendaylight.yangtools.yang.data.api.schema.MapEntryNode;

/** The instances of one offer, each with its status. Not thread-safe. */
final class OfferStatus {
    final Offer offer;
    final NavigableMap<String, Status> byEntry = new TreeMap<>();
    final Multiset<Status> counts = EnumMultiset.create(Status.class);

    private final List<PathElement> list;
    private final LoadedModel model;
    private final StateTree state;

    OfferStatus(Offer offer, Template template) {
        this.offer = offer;
        this.list = template.instances().node().path().elements();
        this.model = template.models().getFirst().model();
        this.state = new StateTree(model);
    }

    RenderInput instance(String entry) {
        return new RenderInput(offer.definition().name(), offer.home().id(), entry);
    }

    /** The instance that a node is, or is in. */
    Optional<RenderInput> instanceAt(Path node) {
        List<PathElement> elements = node.elements();
        return elements.size() >= list.size()
                        && meetsList(elements)
                        && !elements.get(list.size() - 1).keys().isEmpty()
                ? Optional.of(instance(new Path(elements.subList(0, list.size())).toString()))
                : Optional.empty();
    }

    private boolean meetsList(List<PathElement> elements) {
        return IntStream.range(0, Math.min(list.size(), elements.size()))
                .allMatch(i -> list.get(i).name().equals(elements.get(i).name()));
    }

    /** Takes an edit of the offer's target, and returns the instances that need an {@link #update}. */
    List<RenderInput> follow(Path edited, TargetSnapshot after) {
        Optional<RenderInput> one = instanceAt(edited);
        if (one.isPresent() || !meetsList(edited.elements())) {
            return one.stream().toList();
        }
        String prefix = edited.toString();
        byEntry.tailMap(prefix).keySet().stream()
                .takeWhile(entry -> entry.startsWith(prefix))
                .toList()
                .forEach(this::forget);
        state.delete(PathResolver.logged(model, edited));
        Path pattern = edited.append(new Path(list.subList(edited.elements().size(), list.size())));
        return PathResolver.expand(model, pattern, after.root()).stream()
                .map(match -> instance(match.instance().path().toString()))
                .toList();
    }

    private void forget(String entry) {
        counts.remove(byEntry.remove(entry));
    }

    /** @param ofValues the status that it has if it exists and is active */
    void update(RenderInput instance, TargetSnapshot home, Status ofValues) {
        Instance at = PathResolver.logged(model, instance.path());
        if (!(home.read(at.id()).orElse(null) instanceof MapEntryNode entry)) {
            forget(instance.entry());
            state.delete(at);
            return;
        }
        Status status = inactive(instance, home).orElse(ofValues);
        Status before = byEntry.put(instance.entry(), status);
        if (before != status) {
            counts.remove(before);
            counts.add(status);
            state.put(at, entry, status);
        }
    }

    /** Empty unless the instance is suspended or detached. */
    Optional<Status> inactive(RenderInput instance, TargetSnapshot home) {
        return home.read(PathResolver.logged(model, Controls.modeAt(instance.path()))
                        .id())
                .map(mode -> mode.body().toString())
                .filter(mode -> mode.equals("suspended") || mode.equals("detached"))
                .map(Status::of);
    }

    void show(Targets targets, Instant now) {
        state.commit().ifPresent(tree -> targets.show(offer.home().id(), reporter(), model, tree, now));
    }

    void withdraw(Targets targets, Instant now) {
        targets.show(offer.home().id(), reporter(), model, null, now);
    }

    private String reporter() {
        return "service " + offer.definition().name();
    }
}
