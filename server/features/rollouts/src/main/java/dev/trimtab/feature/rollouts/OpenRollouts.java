package dev.trimtab.feature.rollouts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.port.resume.UnfinishedWork;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rollouts that are under way, each at its last healthy wave. */
record OpenRollouts(Rollouts rollouts) implements UnfinishedWork {
    @Override
    public List<UnfinishedWork.Item> list(Principal principal) {
        return items(rollouts.list(principal, null, null).stream()
                .flatMap(progress -> Resumption.of(rollouts.whole(progress)).stream()));
    }

    @Override
    public List<UnfinishedWork.Item> read(JsonNode json) {
        return items(Resumption.all(json).stream());
    }

    private List<UnfinishedWork.Item> items(Stream<Resumption> all) {
        return all.<UnfinishedWork.Item>map(one -> new Open(rollouts, one)).toList();
    }

    private record Open(Rollouts rollouts, Resumption at) implements UnfinishedWork.Item {
        @Override
        public String target() {
            return at.target();
        }

        @Override
        public String name() {
            return at.deployment();
        }

        @Override
        public JsonNode json() {
            return at.json();
        }

        @Override
        public List<Operation> operations(Function<Path, Optional<String>> restored) {
            return at.operations(restored);
        }

        @Override
        public String resume(Principal principal, boolean isPaused) {
            String name = "the rollout of " + at.deployment() + " " + at.version() + " in " + at.target();
            try {
                rollouts.resume(principal, at, isPaused);
                return name
                        + (at.paused() == null && !isPaused ? " goes on" : " is paused")
                        + (at.healthyWave() == 0 ? " at its start" : " at wave " + at.healthyWave());
            } catch (FailureException e) {
                return name + " could not be started: " + e.failure().message();
            }
        }
    }
}
