package dev.trimtab.core.port.render;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A state that is derived when it is first needed. All revisions of a target that have the same state share one. Thread-safe. */
public final class LazyRenderState {
    public static final LazyRenderState NONE = of(RenderState.NONE);

    /** For a configuration that was never the present one here. It is never set. */
    public static final LazyRenderState UNKNOWN = new LazyRenderState();

    private final AtomicReference<@Nullable RenderState> state = new AtomicReference<>();

    public static LazyRenderState of(RenderState known) {
        var lazy = new LazyRenderState();
        lazy.setIfAbsent(known);
        return lazy;
    }

    public Optional<RenderState> ifKnown() {
        return Optional.ofNullable(state.get());
    }

    public void setIfAbsent(RenderState derived) {
        state.compareAndSet(null, derived);
    }
}
