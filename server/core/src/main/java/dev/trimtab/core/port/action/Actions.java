package dev.trimtab.core.port.action;

import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Finds the handler of an action: a registered one, or else that of the first source that has one. Thread-safe. */
public final class Actions {
    private final Map<Key, ActionHandler> registered = new ConcurrentHashMap<>();
    private final List<ActionSource> sources = new CopyOnWriteArrayList<>();

    private record Key(String model, Path path) {}

    /**
     * Sets the handler of an action in every version of a model.
     *
     * @param model its name, such as {@code system}
     * @param schemaPathWithoutKeys ends with the action's name, such as {@code /site/restart}
     * @throws IllegalStateException if that path has a handler already
     */
    public void register(String model, String schemaPathWithoutKeys, ActionHandler handler) {
        if (registered.putIfAbsent(new Key(model, Path.parse(schemaPathWithoutKeys)), handler) != null) {
            throw new IllegalStateException("two handlers for " + schemaPathWithoutKeys + " of model " + model);
        }
    }

    /** Adds a source, which is asked after those before it. */
    public void add(ActionSource source) {
        sources.add(source);
    }

    Optional<ActionHandler> find(TargetSnapshot target, SchemaAction action) {

        return registered.entrySet().stream()
                .filter(one -> one.getKey().model().equals(target.model().id().name()))
                .filter(one -> action.among(List.of(one.getKey().path())).isPresent())
                .map(Map.Entry::getValue)
                .findFirst()
                .or(() -> sources.stream()
                        .flatMap(source -> source.find(target, action).stream())
                        .findFirst());
    }
}
