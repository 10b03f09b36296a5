package dev.trimtab.queries.pick;

import dev.trimtab.core.port.plugin.Plugin;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.PickedValue;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds what a leaf may get: what a principal may not read is not offered. Thread-safe; blocks while a plugin is asked. */
public final class PickService {
    /** Most values in one list. */
    public static final int LIMIT_MAX = 1000;

    private static final JsonWriter.Options STRICT = new JsonWriter.Options(true, false, Content.CONFIG, 0);

    private final Plugins plugins;

    public PickService(Plugins plugins) {
        this.plugins = plugins;
    }

    /**
     * Values for a leaf or leaf-list, which need not exist.
     *
     * @param visible the target as somebody sees it, perhaps with changes that are not committed
     * @param all every target as the same principal sees it; asked only for a reference to another target
     * @param leaf with all its keys
     * @param prefix what the values begin with; empty for any
     * @param limit 1 to {@link #LIMIT_MAX}
     * @return empty for a type that does not say which values there are
     * @throws dev.trimtab.engine.failure.FailureException with {@code NotFound} for what is hidden, {@code UnknownNode}, {@code
     *     Malformed} for what is no leaf, {@code Unavailable} when the model's code is asked and does not answer
     */
    public PickList pick(
            VisibleTarget visible, Supplier<List<VisibleTarget>> all, Path leaf, String prefix, int limit) {
        if (limit < 1 || limit > LIMIT_MAX) {
            throw new Failure.Malformed(leaf, "limit is " + limit + "; it must be 1 to " + LIMIT_MAX).asException();
        }
        Instance instance = visibleLeaf(visible, leaf);
        SchemaNode schema = instance.schema();
        Optional<Plugin> plugin = plugins.find(visible.model().id());
        List<PickedValue> values = plugin.filter(one -> one.picked().contains(schema.path()))
                .map(one -> one.pick(
                        visible.view().snapshot().target(), instance.path(), prefix, limit + 1, config(visible)))
                .orElseGet(() -> ofModel(visible, all, instance));
        if (values.isEmpty()) {
            plugin.ifPresent(Plugin::requireAvailable); // it may be one that knew some
        }
        Optional<PickList.Source> source =
                new LinkValues(visible, all).source(instance).or(() -> new TypeValues(visible, instance).source());
        return list(values, prefix, limit, source);
    }

    /** As {@link #pick}, but all the values that the model itself allows; its code is not asked. */
    public List<String> all(VisibleTarget visible, Supplier<List<VisibleTarget>> all, Path leaf) {
        return ofModel(visible, all, visibleLeaf(visible, leaf)).stream()
                .map(PickedValue::value)
                .distinct()
                .toList();
    }

    private static Instance visibleLeaf(VisibleTarget visible, Path leaf) {
        Instance instance = inInput(visible, leaf).orElseGet(() -> visible.resolve(leaf));
        if (!visible.visibility().visible(instance.path())) {
            throw new Failure.NotFound(leaf + " does not exist").asException();
        }
        SchemaNode.Kind kind = instance.schema().kind();
        if (kind != SchemaNode.Kind.LEAF && kind != SchemaNode.Kind.LEAF_LIST) {
            throw new Failure.Malformed(leaf, leaf + " is no leaf").asException();
        }
        return instance;
    }

    /** A node of the input of an action, which no tree has. */
    private static Optional<Instance> inInput(VisibleTarget visible, Path leaf) {
        List<PathElement> elements = leaf.elements();
        for (int end = 1; end < elements.size(); end++) {
            var place = new Path(elements.subList(0, end));
            var below = new Path(elements.subList(end, elements.size()));
            Optional<SchemaNode> schema = SchemaAction.at(visible.model().root(), place)
                    .flatMap(action -> action.input().descendant(below));
            if (schema.isPresent()) {
                return Optional.of(new Instance(
                        leaf,
                        schema.get(),
                        visible.resolve(place.parent()).id().node(schema.get().id())));
            }
        }
        return Optional.empty();
    }

    private static List<PickedValue> ofModel(VisibleTarget visible, Supplier<List<VisibleTarget>> all, Instance leaf) {
        List<PickedValue> elsewhere = new LinkValues(visible, all).of(leaf);
        return elsewhere.isEmpty()
                ? new TypeValues(visible, leaf).of(leaf.schema().type().definition())
                : elsewhere;
    }

    private static String config(VisibleTarget visible) {
        var root = visible.require(Path.ROOT, Content.CONFIG);
        return new String(visible.json(root, STRICT), StandardCharsets.UTF_8);
    }

    private static PickList list(List<PickedValue> values, String prefix, int limit, Optional<PickList.Source> source) {
        Map<String, PickedValue> distinct = new LinkedHashMap<>();
        for (PickedValue value : values) {
            if (value.value().startsWith(prefix)) {
                distinct.putIfAbsent(value.value(), value);
            }
        }
        return new PickList(distinct.values().stream().limit(limit).toList(), distinct.size() > limit, source);
    }
}
