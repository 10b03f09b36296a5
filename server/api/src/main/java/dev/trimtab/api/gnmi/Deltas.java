package dev.trimtab.api.gnmi;

import dev.trimtab.core.feed.Change;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The newest changes leaf by leaf, worked out once for all streams. Thread-safe; a delta that is not held any more is worked out
 * again. Deltas may be large, so the garbage collector may take them.
 */
final class Deltas {
    private static final int HELD = 256;

    private final AtomicReferenceArray<WeakReference<Held>> ring = new AtomicReferenceArray<>(HELD);

    private record Held(long sequence, Delta delta) {}

    Delta of(Change change) {
        if (change.sequence() == 0) {
            return Delta.of(change); // what a backend reports, as one stream compares it
        }
        int slot = (int) (change.sequence() % HELD);
        WeakReference<Held> kept = ring.get(slot);
        Held held = kept == null ? null : kept.get();
        if (held == null || held.sequence() != change.sequence()) {
            held = new Held(change.sequence(), Delta.of(change));
            ring.set(slot, new WeakReference<>(held));
        }
        return held.delta();
    }
}
