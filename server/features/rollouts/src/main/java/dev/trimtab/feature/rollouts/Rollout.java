package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.model.TargetId;
import dev.trimtab.workflow.StateFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Where a rollout stands: the {@code $context} of its instance. Each function answers with the members that it changes. The context is one
 * flat object with the members of all parts.
 *
 * @param problem why it stops; null while it goes on
 * @param note names the members that were not reached, at the end; null if there are none
 */
public record Rollout(
        Goal goal,
        Position position,
        MemberStates members,
        Commits commits,
        @Nullable String problem,
        @Nullable String note) {
    static final ObjectMapper JSON = StateFormat.mapper();

    /** The members of the context that belong to no part. */
    private record Messages(
            @Nullable String problem, @Nullable String note) {}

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
        return begin(
                new Goal(null, target, deployment.name(), version, deployment.version(), downgrade, sources),
                List.of());
    }

    static Rollout ofOrder(Order order) {
        List<Long> toUndo =
                order.undo() == null ? List.of() : order.undo().transactions().reversed();
        return begin(new Goal(order.kind(), TargetId.SYSTEM.value(), order.title(), "", "", false, List.of()), toUndo);
    }

    private static Rollout begin(Goal goal, List<Long> transactions) {
        var commits = new Commits(0, transactions, 0, List.of());
        return new Rollout(goal, Position.UNPLANNED, MemberStates.NONE, commits, null, null);
    }

    /** Returns this rollout, which has not begun, with its waves. The first {@code healthy} of them are done. */
    Rollout at(List<Wave> all, int healthy, Map<String, Skip> left, Map<String, String> earlier) {
        return new Rollout(
                goal,
                new Position(all, healthy, Stage.DEPLOYING, healthy),
                new MemberStates(Map.of(), left, List.of(), earlier, List.of(), List.of()),
                commits,
                null,
                null);
    }

    /** Returns the rollout of an instance, or empty until the instance has made its plan. */
    public static Optional<Rollout> of(JsonNode context) {
        if (!context.has("waves")) {
            return Optional.empty();
        }
        try {
            Messages messages = JSON.treeToValue(context, Messages.class);
            return Optional.of(new Rollout(
                    JSON.treeToValue(context, Goal.class),
                    JSON.treeToValue(context, Position.class),
                    JSON.treeToValue(context, MemberStates.class),
                    JSON.treeToValue(context, Commits.class),
                    messages.problem(),
                    messages.note()));
        } catch (JsonProcessingException _) {
            return Optional.empty(); // an edited copy of the workflow keeps something else there
        }
    }

    /** Returns the context that {@link #of} reads. */
    ObjectNode context() {
        ObjectNode context = JSON.createObjectNode();
        Stream.of(goal, position, members, commits, new Messages(problem, note))
                .forEach(part -> context.setAll(JSON.<ObjectNode>valueToTree(part)));
        return context;
    }

    /** The transactions that it has committed itself, the oldest first. */
    List<Long> own() {
        return goal.kind() == Kind.UNDO ? commits.backward() : commits.made();
    }

    /** The clusters that the waves so far have given the version. An undo leaves out values, but no member. */
    List<String> updated() {
        return position.clusters(position.wave()).stream()
                .filter(name -> goal.kind() == Kind.UNDO || !members.skipped().containsKey(name))
                .toList();
    }
}
