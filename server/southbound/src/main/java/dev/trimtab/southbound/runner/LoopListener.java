package dev.trimtab.southbound.runner;

import dev.trimtab.model.Path;
import dev.trimtab.southbound.apply.UnsavedEdits;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.ChangeListener;
import dev.trimtab.southbound.loop.Event;

/** Hands a device's events to its loop. */
public record LoopListener(Runner runner, Backend device, UnsavedEdits edits) implements ChangeListener {
    @Override
    public void changed(Authors authors) {
        runner.submit(new Event.ChangedByOthers(authors, device.habits().lag()));
    }

    @Override
    public void edited() {
        edits.edited();
    }

    @Override
    public void streamed(Path node) {
        edits.streamed(node);
    }

    @Override
    public void available() {
        runner.submit(new Event.EventsReported(""));
    }

    @Override
    public void unavailable(String reason) {
        runner.submit(new Event.EventsReported(reason));
    }
}
