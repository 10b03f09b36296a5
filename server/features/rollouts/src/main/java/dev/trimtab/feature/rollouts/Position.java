package dev.trimtab.feature.rollouts;

import dev.trimtab.feature.rollouts.Rollout.Stage;
import dev.trimtab.feature.rollouts.Rollout.Wave;
import java.util.List;

/**
 * The waves of a {@link Rollout}, and how far it has got in them.
 *
 * @param wave the number of the wave that was started last, from 1; 0 before the first
 * @param resumed the waves up to this one were healthy on another server; 0 for a rollout that began here
 */
public record Position(List<Wave> waves, int wave, Stage stage, int resumed) {
    static final Position UNPLANNED = new Position(List.of(), 0, Stage.DEPLOYING, 0);

    /** Whether the deployment has the version, so that nothing goes back any more. It is stored too, as {@code finished}. */
    public boolean isFinished() {
        return stage == Stage.CATCHING_UP || stage == Stage.DONE;
    }

    /** The clusters of the first {@code count} waves. */
    List<String> clusters(int count) {
        return waves.stream()
                .limit(count)
                .flatMap(one -> one.clusters().stream())
                .toList();
    }
}
