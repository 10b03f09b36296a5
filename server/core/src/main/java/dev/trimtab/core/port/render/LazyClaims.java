package dev.trimtab.core.port.render;

import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Claims that are rendered when they are first needed. All revisions of a target that have the same claims share one. Thread-safe. */
public final class LazyClaims {
    public static final LazyClaims NONE = of(Claims.NONE);

    /** For a configuration that was never the present one here. It is never set. */
    public static final LazyClaims UNKNOWN = new LazyClaims();

    private final AtomicReference<@Nullable Claims> claims = new AtomicReference<>();

    private final SoftReference<@Nullable List<Claim>> changed;

    public LazyClaims() {
        this(null);
    }

    private LazyClaims(@Nullable List<Claim> changed) {
        this.changed = new SoftReference<>(changed);
    }

    public static LazyClaims of(Claims known) {
        return of(known, null);
    }

    public static LazyClaims of(Claims known, @Nullable List<Claim> changed) {
        var lazy = new LazyClaims(changed);
        lazy.setIfAbsent(known);
        return lazy;
    }

    public Optional<Claims> ifKnown() {
        return Optional.ofNullable(claims.get());
    }

    public void setIfAbsent(Claims rendered) {
        claims.compareAndSet(null, rendered);
    }

    /** The claims that came, went or got other marks since the target's previous ones; empty if that is not known, or no longer. */
    public Optional<List<Claim>> changed() {
        return Optional.ofNullable(changed.get());
    }
}
