package dev.trimtab.claims;

import dev.trimtab.core.port.render.RenderState;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The claims on one revision of a target, in the form in which the kernel keeps them. */
public final class ClaimState implements RenderState {
    private static final ClaimState EMPTY = new ClaimState(Claims.NONE, null);

    private final Claims claims;
    private final SoftReference<@Nullable List<Claim>> changed;

    public ClaimState(Claims claims, @Nullable List<Claim> changed) {
        this.claims = claims;
        this.changed = new SoftReference<>(changed);
    }

    public static ClaimState of(RenderState state) {
        return state instanceof ClaimState own ? own : EMPTY;
    }

    public Claims claims() {
        return claims;
    }

    /** The claims that came, went or got other marks since the target's previous ones; empty if that is not known, or no longer. */
    public Optional<List<Claim>> changed() {
        return Optional.ofNullable(changed.get());
    }
}
