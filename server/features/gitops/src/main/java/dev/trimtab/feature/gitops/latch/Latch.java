package dev.trimtab.feature.gitops.latch;

import dev.trimtab.feature.gitops.settings.LatchPolicy;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides for one leaf when its value is latched. Reads no clock. Not thread-safe. */
public final class Latch {
    /** A value that has left its step but settles in no other is latched after so many dwell times. */
    private static final int UNSETTLED_DWELLS = 3;

    private final LatchPolicy policy;
    private Instant last;
    private int side;
    private Instant leftAt = Instant.MIN;
    private BigDecimal step = BigDecimal.ZERO;
    private Instant inStepSince = Instant.MIN;

    /**
     * A value to write down.
     *
     * @param isJump whether it is beyond the sanity bound
     */
    public record Due(BigDecimal step, BigDecimal observed, boolean isJump) {}

    /** @param last when the leaf was latched last */
    public Latch(LatchPolicy policy, Instant last) {
        this.policy = policy;
        this.last = last;
    }

    /**
     * Takes a sample.
     *
     * @param latched null if Git has no value yet
     */
    public Optional<Due> observe(BigDecimal value, @Nullable BigDecimal latched, Instant now) {
        int nowSide = latched == null ? 1 : policy.side(value, latched);
        BigDecimal nowStep = policy.step(value);
        if (nowSide != side) {
            leftAt = now;
        }
        if (nowSide != side || nowStep.compareTo(step) != 0) {
            inStepSince = now;
        }
        side = nowSide;
        step = nowStep;
        boolean hasStayed = !now.isBefore(inStepSince.plus(policy.dwellTime()))
                || !now.isBefore(leftAt.plus(policy.dwellTime().multipliedBy(UNSETTLED_DWELLS)));
        if (side == 0 || !hasStayed || now.isBefore(last.plus(policy.minInterval()))) {
            return Optional.empty();
        }
        BigDecimal bound = policy.maxJump();
        return Optional.of(new Due(
                step,
                value,
                latched != null
                        && bound != null
                        && value.subtract(latched).abs().compareTo(bound) > 0));
    }

    /** Whether the value was inside its step at the last sample. */
    public boolean isInside() {
        return side == 0;
    }

    /** There is no value; the dwell time begins again with the next one. */
    public void lost() {
        side = 0;
    }

    /** What was due has been committed or pushed as a branch. */
    public void done(Instant now) {
        last = now;
        leftAt = now;
        inStepSince = now;
    }
}
