package dev.trimtab.queries.event;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.engine.tree.VisibleEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;

/** The alarms that changed since the last event to one principal, at most once a second. Not thread-safe. */
final class AlarmChanges {
    private static final Path ALARMS = Path.parse("/system/alarms");
    private static final int EDITS_MAX = 100;

    private final EventSources sources;
    private final Principal principal;
    private final Instance place;
    private DataNode told;
    private long looked = System.nanoTime();

    AlarmChanges(EventSources sources, Principal principal) {
        this.sources = sources;
        this.principal = principal;
        this.place = PathResolver.resolve(sources.models().system().model(), ALARMS);
        this.told = present();
    }

    private DataNode present() {
        return new DataNode(sources.targets()
                .require(TargetId.SYSTEM)
                .read(place.id(), Content.STATE)
                .orElse(null));
    }

    /** Whether an event is held back, so that the reader should poll again soon. */
    boolean areExpected() {
        return !present().isSame(told);
    }

    void news(List<Event> events) {
        DataNode now = present();
        if (now.isSame(told) || System.nanoTime() - looked < Reports.PACE.toNanos()) {
            return;
        }
        looked = System.nanoTime();
        List<Edit> edits = TreeEdits.edits(place, told.node(), now.node());
        told = now;
        TargetView system = sources.targets().require(TargetId.SYSTEM);
        Visibility entries = sources.reads().delegated(principal);
        List<Edit> visible = edits.stream()
                .filter(edit -> !edit.path().elements().getLast().name().equals("is-fresh"))
                .flatMap(edit -> VisibleEdits.of(system.model(), List.of(edit), entries).stream())
                .limit(EDITS_MAX + 1)
                .toList();
        if (!visible.isEmpty()) {
            events.add(new Event.Reported(
                    TargetId.SYSTEM,
                    system.time(),
                    visible.subList(0, Math.min(visible.size(), EDITS_MAX)),
                    visible.size() > EDITS_MAX));
        }
    }
}
