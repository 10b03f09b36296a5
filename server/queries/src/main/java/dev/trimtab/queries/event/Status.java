package dev.trimtab.queries.event;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.ModelOperations;
import dev.trimtab.core.target.catalog.TargetOperations;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.ModelId;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the changes to the status of the targets and models that one principal may see.
 *
 * <p>The feed only selects what to compare. A reader that falls behind the feed compares everything. Not thread-safe.
 */
final class Status {
    private static final Path TARGETS = Path.parse("/system/targets/target[name=*]");

    private final EventSources sources;
    private final Principal principal;
    private final Map<TargetId, String> targets = new HashMap<>();
    private final Map<ModelId, String> models = new HashMap<>();
    private final Set<TargetId> unsettled = new HashSet<>();
    private final ChangeFeed.Cursor cursor;

    Status(EventSources sources, Principal principal, ChangeFeed.Cursor cursor) {
        this.cursor = cursor;
        this.sources = sources;
        this.principal = principal;
    }

    /** Reports each target and model whose status has changed. */
    void everything(List<Event> events) {
        cursor.moveTo(sources.reads().feed().last()); // before anything is looked at, so that no change is missed
        Set<TargetId> allTargets = new TreeSet<>(targets.keySet());
        allTargets.add(TargetId.SYSTEM);
        entries(TARGETS).forEach(entry -> allTargets.add(name(entry)));
        allTargets.forEach(target -> look(target, events));
        Set<ModelId> allModels = new LinkedHashSet<>();
        sources.models().all().forEach(served -> allModels.add(served.id()));
        allModels.addAll(models.keySet());
        allModels.forEach(model -> look(model, events));
    }

    /** Reports the targets and models that the feed's changes concern. */
    void news(List<Event> events) throws InterruptedException {
        switch (cursor.next(Duration.ZERO)) {
            case ChangeFeed.Batch.Changes(var changes) -> {
                var touched = new AffectedStatus(changes);
                if (touched.everything()) {
                    everything(events);
                    return;
                }
                if (!changes.isEmpty()) {
                    cursor.moveTo(changes.getLast().sequence());
                }
                Set<TargetId> some = new HashSet<>(touched.targets());
                some.addAll(unsettled);
                some.forEach(target -> look(target, events));
                touched.models().forEach(model -> look(model, events));
            }
            case ChangeFeed.Batch.Lagged() -> everything(events);
            case ChangeFeed.Batch.Closed() ->
                throw new Failure.Unavailable("the server", Duration.ofSeconds(1)).asException();
        }
    }

    private void look(TargetId target, List<Event> events) {
        if (sources.targets().loading().contains(target)) {
            unsettled.add(target);
            return;
        }
        boolean isConfigured = isConfigured(target);
        if (sources.targets().find(target).isPresent() == isConfigured) {
            unsettled.remove(target);
        } else {
            unsettled.add(target);
        }
        Optional<VisibleTarget> seen =
                isConfigured ? sources.reads().find(principal, Action.READ, target) : Optional.empty();
        if (seen.isEmpty()) {
            if (targets.remove(target) != null) {
                events.add(new Event.TargetGone(target));
            }
            return;
        }
        TargetSnapshot snapshot = seen.get().view().snapshot();
        Optional<String> state = sources.reads().observed(principal, TargetOperations.path(target));
        String now = told(snapshot.model().id(), state);
        if (!now.equals(targets.put(target, now))) {
            events.add(new Event.TargetChanged(snapshot, state));
        }
    }

    /** The trees of a target follow its entry in {@code system} a little later. */
    private boolean isConfigured(TargetId target) {
        return target.equals(TargetId.SYSTEM)
                || !entries(TargetOperations.path(target)).isEmpty();
    }

    private List<Match> entries(Path pattern) {
        return new VisibleTarget(sources.targets().require(TargetId.SYSTEM), Visibility.ALL)
                .find(pattern, Content.CONFIG, false);
    }

    private static TargetId name(Match entry) {
        PathElement last = entry.instance().path().elements().getLast();
        return new TargetId(last.keys().getOrDefault("name", ""));
    }

    private void look(ModelId id, List<Event> events) {
        Optional<ServedModel> model = sources.models().findLoaded(id);
        if (model.isEmpty()) {
            if (models.remove(id) != null) {
                events.add(new Event.ModelGone(id));
            }
            return;
        }
        Optional<String> state = sources.reads().observed(principal, ModelOperations.path(id));
        String now = told(id, state);
        if (!now.equals(models.put(id, now))) {
            events.add(new Event.ModelChanged(model.get().description(), state));
        }
    }

    /** Kept once for all readers. */
    private String told(ModelId model, Optional<String> state) {
        return sources.texts().intern(model + state.orElse(""));
    }

    /** Whether a target is being added or removed, so that the reader should poll again soon. */
    boolean isUnsettled() {
        return !unsettled.isEmpty();
    }
}
