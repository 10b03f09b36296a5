package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** Builds the state that an {@link ObjectsBackend} reports for a target: the translated reports of its systems, and their health. Thread-safe. */
final class TargetStates {
    private final Translation translation;
    private final Ledgers ledgers;
    private final WatchedSystems systems;
    private final SystemsHealth health;
    private final boolean hasOwnState;
    private final Map<TargetId, TranslatedState> states = new ConcurrentHashMap<>();

    TargetStates(Translation translation, Ledgers ledgers, WatchedSystems systems, SystemsHealth health) {
        this.translation = translation;
        this.ledgers = ledgers;
        this.systems = systems;
        this.health = health;
        this.hasOwnState = overridesState(translation);
    }

    void forget(TargetId target) {
        states.remove(target);
    }

    String state(TargetId target, JsonNode configuration) {
        Map<URI, JsonNode> reports = new ConcurrentSkipListMap<>();
        ledgers.of(target)
                .presentSystems()
                .forEach(address -> reports.put(address, systems.of(address).report()));
        ObjectNode translated = states.compute(
                        target,
                        (_, known) -> known != null && known.isOf(configuration, reports)
                                ? known
                                : new TranslatedState(
                                        configuration,
                                        reports,
                                        translation.state(target, ConfigNode.root(configuration), reports)))
                .state();
        ObjectNode state = translated.objectNode().setAll(translated);
        return state.set("trimtab-adapter:systems", health.systems(target)).toString();
    }

    /** Without state of the translation's own, a subscription need not read the whole target after each change. */
    Optional<Map<Path, String>> stateParts(TargetId target) {
        if (hasOwnState) {
            return Optional.empty();
        }
        Map<Path, String> parts = new HashMap<>();
        for (JsonNode system : health.systems(target).path("system")) {
            var entry =
                    new PathElement("system", Map.of("name", system.path("name").asText()));
            parts.put(
                    Path.of(new PathElement("systems"), entry),
                    "{\"trimtab-adapter:systems\":{\"system\":[" + system + "]}}");
        }
        return Optional.of(parts);
    }

    private static boolean overridesState(Translation translation) {
        try {
            Class<?> type = translation.getClass();
            return Stream.of(
                            type.getMethod("state", ConfigNode.class, Map.class),
                            type.getMethod("state", TargetId.class, ConfigNode.class, Map.class))
                    .anyMatch(method -> !method.getDeclaringClass().equals(Translation.class));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
