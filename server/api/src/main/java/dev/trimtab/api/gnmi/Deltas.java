package dev.trimtab.api.gnmi;

import dev.trimtab.core.target.Change;
import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * The newest changes leaf by leaf, worked out once for all streams. Thread-safe; a delta that is not held any more is worked out
 * again. Deltas may be large, so they give way when the heap is short.
 */
final class Deltas {
    private static final int HELD = 256;

    private final AtomicReferenceArray<SoftReference<Held>> ring = new AtomicReferenceArray<>(HELD);

    private record Held(long sequence, Delta delta) {}

    Delta of(Change change) {
        if (change.sequence() == 0) {
            return Delta.of(change); // what a backend reports, as one stream compares it
        }
        int slot = (int) (change.sequence() % HELD);
        SoftReference<Held> kept = ring.get(slot);
 Held held = kept == null ? null : kept.get();
        if (held == null || held.sequence() != change.sequence()) {
            held = new Held(change.sequence(), Delta.of(change));
            ring.set(slot, new SoftReference<>(held));
        }
        return held.delta();
    }
}
