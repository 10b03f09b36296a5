package dev.trimtab.core.claim;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Claims that are rendered when they are first needed. All revisions of a target that have the same claims share one. Thread-safe. */
public final class LazyClaims {
    public static final LazyClaims NONE = of(Claims.NONE);

    /** For a configuration that was never the present one here. It is never set. */
    public static final LazyClaims UNKNOWN = new LazyClaims();

    private final AtomicReference<@Nullable Claims> claims = new AtomicReference<>();

    public static LazyClaims of(Claims known) {
        var lazy = new LazyClaims();
        lazy.setIfAbsent(known);
        return lazy;
    }

    public Optional<Claims> ifKnown() {
        return Optional.ofNullable(claims.get());
    }

    public void setIfAbsent(Claims rendered) {
        claims.compareAndSet(null, rendered);
    }
}
