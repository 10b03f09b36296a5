package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import dev.trimtab.workflow.runtime.Configurations;
import dev.trimtab.workflow.runtime.Instance;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What another server needs to go on with a rollout.
 *
 * @param healthyWave the last wave that was ready and has soaked; 0 if none has
 * @param previous the versions that clusters had of their own before their wave
 * @param paused the reason; null if it is not paused
 */
public record Resumption(
        String target,
        String deployment,
        String version,
        boolean downgrade,
        @JsonProperty("healthy-wave") int healthyWave,
        List<Rollout.Wave> waves,
        SortedMap<String, Rollout.Skip> skipped,
        SortedMap<String, String> previous,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String paused) {
    public Resumption {
        if (Stream.of(target, deployment, version, waves, skipped, previous).anyMatch(Objects::isNull)
                || healthyWave < 0
                || healthyWave > waves.size()) {
            throw new IllegalArgumentException("a member is missing, or healthy-wave is none of the waves");
        }
    }

    /** Returns empty for a rollout that has ended, goes back, only catches up, or is of no bundle. */
    public static Optional<Resumption> of(Progress progress) {
        Instance.Pause pause = progress.instance().pause();
        boolean isOpen = !progress.instance().state().undoing()
                && Set.of(Progress.Status.SCHEDULED, Progress.Status.RUNNING, Progress.Status.PAUSED)
                        .contains(progress.status());
        String paused = progress.waitsForSchedule()
                ? "it had a start time on another server; resuming it starts it at once"
                : pause == null ? null : pause.reason();
        return progress.rollout()
                .filter(rollout -> isOpen
                        && !rollout.position().isFinished()
                        && rollout.goal().kind() == null)
                .map(rollout -> {
                    Goal goal = rollout.goal();
                    Position position = rollout.position();
                    int healthy = Math.max(
                            position.resumed(),
                            position.stage() == Rollout.Stage.GATE ? position.wave() : position.wave() - 1);
                    SortedMap<String, Rollout.Skip> skipped =
                            new TreeMap<>(rollout.members().skipped());
                    if (healthy < position.wave()) { // they have joined a wave that is not healthy yet
                        rollout.members().joined().forEach(name -> skipped.put(name, Rollout.Skip.ABSENT));
                    }
                    skipped.keySet().retainAll(Set.copyOf(position.clusters(healthy)));
                    return new Resumption(
                            goal.target(),
                            goal.deployment(),
                            goal.version(),
                            goal.downgrade(),
                            healthy,
                            position.waves(),
                            skipped,
                            new TreeMap<>(rollout.members().previous()),
                            paused);
                });
    }

    Rollouts.Request request() {
        return new Rollouts.Request(target, deployment, version, downgrade);
    }

    JsonNode json() {
        return Rollout.JSON.valueToTree(this);
    }

    /** Reads what {@link #json} gives; anything else is an {@link IllegalArgumentException}. */
    public static List<Resumption> all(JsonNode json) {
        return Rollout.JSON.convertValue(json, new TypeReference<>() {});
    }

    /** The clusters of the healthy waves that have got the version. */
    Set<String> updated() {
        return waves.stream()
                .limit(healthyWave)
                .flatMap(wave -> wave.clusters().stream())
                .filter(name -> !skipped.containsKey(name))
                .collect(Collectors.toSet());
    }

    /**
     * Takes the version from the clusters of the wave that was not healthy yet, and makes sure that the others have it.
     *
     * @param own the version that a cluster has of its own in the files; empty if it has none
     */
    public List<Operation> operations(Function<Path, Optional<String>> own) {
        var change = new VersionChange(target, 0, deployment);
        Set<String> updated = updated();
        waves.stream().flatMap(wave -> wave.clusters().stream()).forEach(name -> {
            String before = previous.get(name);
            if (updated.contains(name)) {
                change.pin(name, version, downgrade);
            } else if (own.apply(change.own(name).child("version"))
                            .filter(version::equals)
                            .isPresent()
                    && !version.equals(before)) {
                change.unpinVersion(name);
                if (before != null) {
                    change.pin(name, before, false);
                }
            }
        });
        return Configurations.operations(change.effect(""));
    }

    /** The plan of the rollout that goes on. The clusters of the healthy waves must have the version: nothing else is skipped. */
    Rollout continuing(Rollout plan, Deployment present) {
        if (!present.clusters(updated())
                .allMatch(cluster -> cluster.wanted().equals(plan.goal().version()))) {
            throw new Failure.FailedPrecondition("the clusters of the healthy waves do not have the version")
                    .asException();
        }
        return plan.at(waves, healthyWave, skipped, previous);
    }
}
