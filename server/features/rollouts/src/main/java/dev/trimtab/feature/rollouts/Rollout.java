package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.workflow.StateFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Where a rollout stands: the {@code $context} of its instance. Each function answers with the members that it changes.
 *
 * @param from the deployment's version at the start
 * @param sources the chart versions whose source repositories are checked first
 * @param wave the number of the wave that was started last, from 1; 0 before the first
 * @param failed clusters, with the reason for the first few
 * @param skipped clusters that still have to catch up
 * @param joined clusters that were skipped earlier, and were updated with the present wave
 * @param previous the versions that clusters had of their own before their wave
 * @param problem why it stops; null while it goes on
 * @param resumed the waves up to this one were healthy on another server; 0 for a rollout that began here
 */
public record Rollout(
        String target,
        String deployment,
        String version,
        String from,
        boolean downgrade,
        List<Source> sources,
        List<Wave> waves,
        int wave,
        Stage stage,
        Map<String, String> failed,
        Map<String, Skip> skipped,
        List<String> joined,
        Map<String, String> previous,
        @Nullable String problem,
        int resumed) {
    static final ObjectMapper JSON = StateFormat.mapper();

    public record Wave(String name, List<String> clusters) {}

    public record Source(String chart, String version) {}

    /** How far the present wave, or the whole rollout, has got. */
    public enum Stage {
        @JsonProperty("deploying")
        DEPLOYING,
        @JsonProperty("gate")
        GATE,
        @JsonProperty("catching-up")
        CATCHING_UP,
        @JsonProperty("done")
        DONE
    }

    /** Why a cluster was skipped. */
    public enum Skip {
        HELD,
        ABSENT
    }

    /** Empty until the instance has made its plan. */
    public static Optional<Rollout> of(JsonNode context) {
        try {
            return context.has("waves") ? Optional.of(JSON.treeToValue(context, Rollout.class)) : Optional.empty();
        } catch (JsonProcessingException _) {
            return Optional.empty(); // an edited copy of the workflow keeps something else there
        }
    }

    /** Whether the deployment has the version, so that nothing goes back any more. */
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

    /** The clusters that the waves so far have given the version. */
    List<String> updated() {
        return clusters(wave).stream()
                .filter(name -> !skipped.containsKey(name))
                .toList();
    }
}
