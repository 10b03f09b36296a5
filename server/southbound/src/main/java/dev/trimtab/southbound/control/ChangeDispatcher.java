package dev.trimtab.southbound.control;

import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.List;

/** Adds each committed change to the backlogs of its target's backends. */
public final class ChangeDispatcher implements Controller {
    private static final Duration POLL = Duration.ofSeconds(30);

    private final Targets targets;
    private final BackendControllers controllers;
    private final ChangeFeed.Cursor cursor;

    public ChangeDispatcher(Targets targets, BackendControllers controllers) {
        this.targets = targets;
        this.controllers = controllers;
        this.cursor = targets.feed()
                .open(change -> change.tree() == Change.Tree.INTENDED
                        && (change.target().equals(TargetId.SYSTEM)
                                || !targets.backends(change.target()).isEmpty()));
    }

    @Override
    public void stop() {
        cursor.close();
    }

    @Override
    public String name() {
        return "change-dispatcher";
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public boolean isEssential() {
        return true;
    }

    @Override
    public void run(Context context) throws InterruptedException {
        while (!context.isStopping()) {
            switch (cursor.next(POLL)) {
                case ChangeFeed.Batch.Changes(List<Change> changes) -> {
                    for (Change change : changes) {
                        controllers.add(change);
                        cursor.moveTo(change.sequence());
                    }
                }
                case ChangeFeed.Batch.Lagged() -> {
                    long last = targets.feed().last();
                    controllers.missedChanges();
                    cursor.moveTo(last);
                }
                case ChangeFeed.Batch.Closed() -> {
                    return;
                }
            }
            context.succeeded();
        }
    }
}
