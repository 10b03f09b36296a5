package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.StateFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a rollout stands: the {@code $context} of its instance. Each function answers with the members that it changes.
 *
 * @param target {@code system} unless it is of a bundle
 * @param deployment of a change, its title
 * @param from the deployment's version at the start
 * @param sources the chart versions whose source repositories are checked first
 * @param wave the number of the wave that was started last, from 1; 0 before the first
 * @param failed clusters, with the reason for the first few
 * @param skipped clusters that still have to catch up
 * @param joined clusters that were skipped earlier, and were updated with the present wave
 * @param previous the versions that clusters had of their own before their wave
 * @param problem why it stops; null while it goes on
 * @param resumed the waves up to this one were healthy on another server; 0 for a rollout that began here
 * @param kind null for a bundle's version
 * @param absent members that did not answer when they got the change, nor since; at the end, all that were not reached
 * @param note names them at the end; null if there are none
 * @param transaction that the last step has made; 0 for none
 * @param transactions those of the steps before it; none for a bundle
 * @param lastForward the last transaction before it began to go back; 0 until then
 * @param undone the transactions that it has taken back
 * @param unready members that were not ready before they got the change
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
        int resumed,
        @Nullable Kind kind,
        List<String> absent,
        @Nullable String note,
        long transaction,
        List<Long> transactions,
        long lastForward,
        List<Long> undone,
        List<String> unready) {
    static final ObjectMapper JSON = StateFormat.mapper();

    public Rollout { // an instance of release 0.4.0 has none of these
        absent = Objects.requireNonNullElse(absent, List.of());
        transactions = Objects.requireNonNullElse(transactions, List.of());
        undone = Objects.requireNonNullElse(undone, List.of());
        unready = Objects.requireNonNullElse(unready, List.of());
    }

    /** What is rolled out, if it is no bundle. */
    public enum Kind {
        CHANGE,
        TEMPLATE,
        /** The waves undo those of another rollout. The first transactions in its list belong to that rollout. */
        UNDO
    }

    /** The {@code clusters} of a wave are the names of its members, whatever they are. */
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

    static Rollout ofVersion(
            String target, Deployment deployment, String version, boolean downgrade, List<Source> sources) {
        return begin(null, target, deployment.name(), version, deployment.version(), downgrade, sources, List.of());
    }

    static Rollout ofOrder(Order order) {
        List<Long> toUndo =
                order.undo() == null ? List.of() : order.undo().transactions().reversed();
        return begin(order.kind(), TargetId.SYSTEM.value(), order.title(), "", "", false, List.of(), toUndo);
    }

    private static Rollout begin(
            @Nullable Kind kind,
            String target,
            String name,
            String version,
            String from,
            boolean downgrade,
            List<Source> sources,
            List<Long> transactions) {
        return new Rollout(
                target,
                name,
                version,
                from,
                downgrade,
                sources,
                List.of(),
                0,
                Stage.DEPLOYING,
                Map.of(),
                Map.of(),
                List.of(),
                Map.of(),
                null,
                0,
                kind,
                List.of(),
                null,
                0,
                transactions,
                0,
                List.of(),
                List.of());
    }

    /** Returns this rollout with its waves, of which the first {@code healthy} are done. */
    Rollout at(List<Wave> all, int healthy, Map<String, Skip> left, Map<String, String> earlier) {
        return new Rollout(
                target,
                deployment,
                version,
                from,
                downgrade,
                sources,
                all,
                healthy,
                stage,
                failed,
                left,
                joined,
                earlier,
                null,
                healthy,
                kind,
                absent,
                null,
                0,
                transactions,
                0,
                undone,
                unready);
    }

    /** Returns all transactions of the rollout, the oldest first. */
    List<Long> made() {
        return Stream.concat(transactions.stream(), Stream.of(transaction))
                .filter(index -> index > 0)
                .distinct()
                .toList();
    }

    /** Returns the rollout's transactions that have brought the change, and that it has not taken back; the oldest first. */
    List<Long> inEffect() {
        return made().stream()
                .filter(index -> (lastForward == 0 || index <= lastForward) && !undone.contains(index))
                .toList();
    }

    /** The transactions that it has committed itself, the oldest first. */
    List<Long> own() {
        return made().stream()
                .filter(index -> kind != Kind.UNDO || (lastForward > 0 && index > lastForward))
                .toList();
    }

    /** Returns the rollout of an instance, or empty until the instance has made its plan. */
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

    /** The clusters that the waves so far have given the version. An undo leaves out values, but no member. */
    List<String> updated() {
        return clusters(wave).stream()
                .filter(name -> kind == Kind.UNDO || !skipped.containsKey(name))
                .toList();
    }
}
