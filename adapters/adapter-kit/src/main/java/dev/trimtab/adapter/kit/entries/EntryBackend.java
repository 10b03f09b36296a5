package dev.trimtab.adapter.kit.entries;

import static dev.trimtab.engine.json.Jackson.JSON;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.AdapterAction;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.Forecast;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Observer;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.entries.EntryModel.Shape;
import dev.trimtab.adapter.kit.objects.WantedObject;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.SchemaAction;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The engine as the targets of one version of the model see it. Each call begins with fresh reads of the system. Thread-safe.
 *
 * @param onClose is run when this backend is closed
 */
record EntryBackend(EntryEngine engine, EntryModel model, Runnable onClose) implements Backend, EffectAnalyzer {
    @Override
    public boolean takesDefaults() {
        return false;
    }

    @Override
    public void apply(TargetId target, Configuration configuration) throws BackendException {
        apply(target, configuration, ChangeInfo.NONE);
    }

    @Override
    public void apply(TargetId target, Configuration configuration, ChangeInfo change) throws BackendException {
        EntryClient client = engine.prepared(target, model, configuration.json());
        engine.begin(client, configuration.json());
        engine.objects.apply(target, configuration, change);
    }

    /** For the calls that cannot say why they fail. */
    private void prepare(TargetId target, Configuration... configurations) {
        try {
            for (Configuration configuration : configurations) {
                var _ = engine.prepared(target, model, configuration.json());
            }
        } catch (BackendException e) {
            throw new Failure.Unavailable("the adapter (" + e.reason() + ")", Duration.ofSeconds(1)).asException();
        }
    }

    @Override
    public Optional<EffectAnalyzer> effectAnalyzer() {
        return Optional.of(this);
    }

    @Override
    public List<DestructiveEffect> effects(TargetId target, Configuration before, Configuration after, boolean isUndo) {
        return effects(target, before, after, isUndo, Scope.CHANGE);
    }

    @Override
    public List<DestructiveEffect> effects(
            TargetId target, Configuration before, Configuration after, boolean isUndo, Scope scope) {
        prepare(target, before, after);
        engine.followRenames(target, model, after.json());
        return engine.objects.effectAnalyzer().orElseThrow().effects(target, before, after, isUndo, scope);
    }

    @Override
    public Forecast forecast(TargetId target, Configuration before, Configuration after, boolean isUndo) {
        prepare(target, before, after);
        return new Forecast(
                model.unsent(before.json()),
                model.unsent(after.json()),
                engine.objects.forecast(target, before, after, isUndo).warnings());
    }

    @Override
    public List<Preview> preview(TargetId target, Configuration configuration, ChangeInfo change)
            throws BackendException {
        var _ = engine.prepared(target, model, configuration.json());
        return engine.objects.preview(target, configuration, change);
    }

    @Override
    public void resume(Map<TargetId, Configuration> accepted) {
        engine.resume();
    }

    @Override
    public void remind(TargetId target, List<Configuration> earlier) {
        prepare(target, earlier.toArray(Configuration[]::new));
        engine.objects.remind(target, earlier);
    }

    private boolean hasState() {
        return model.shapes().stream().anyMatch(shape -> shape.schema().hasStateBelow());
    }

    @Override
    public String state(TargetId target) {
        String systems = engine.objects.state(target);
        if (!hasState()) {
            return systems;
        }
        try {
            return engine.client(target)
                    .states
                    .tree()
                    .setAll((ObjectNode) JSON.readTree(systems))
                    .toString();
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the kit's own state cannot be read", e);
        }
    }

    @Override
    public Optional<Map<Path, String>> stateParts(TargetId target) {
        return hasState() ? Optional.empty() : engine.objects.stateParts(target);
    }

    @Override
    public void onStateChange(Consumer<TargetId> listener) {
        engine.listeners.add(listener);
    }

    @Override
    public List<Remark> remarks(TargetId target) {
        return Stream.concat(
                        engine.objects.remarks(target).stream().map(engine.client(target).system::atItsNode),
                        engine.unsent(target).stream())
                .toList();
    }

    @Override
    public Optional<Inspector> inspector() {
        return Optional.of(new EntryInspector(engine, model));
    }

    @Override
    public Optional<Observer> observer() {
        return Optional.of(new EntryInspector(engine, model));
    }

    @Override
    public void prepareCorrection(TargetId target) throws BackendException {
        engine.client(target).correct(() -> {
            prepareAutomaticCorrection(target);
            return target;
        });
    }

    @Override
    public void prepareAutomaticCorrection(TargetId target) throws BackendException {
        var _ = engine.fresh(target, model);
        engine.objects.prepareCorrection(target);
    }

    @Override
    public Map<Path, AdapterAction> actions() {
        Map<Path, AdapterAction> actions = new HashMap<>();
        for (Shape shape : model.shapes()) {
            if (shape.schema().actions().stream().anyMatch(SchemaAction::givesOutputs)) {
                actions.put(shape.schema().path().child(SchemaAction.OUTPUTS), call -> outputs(shape, call));
            }
            shape.functions()
                    .actions
                    .forEach((name, action) ->
                            actions.put(shape.schema().path().child(name), call -> act(shape, action, call)));
        }
        return actions;
    }

    private JsonNode outputs(Shape shape, AdapterAction.Call call) throws BackendException {
        ObjectNode outputs =
                engine.client(call.target()).system.outputs.of(own(shape, call).key());
        if (outputs.isEmpty()) {
            throw new BackendRefusedException("the adapter has handed back no outputs for this entry");
        }
        return outputs;
    }

    /** To name an entry in a configuration gives no right to act on somebody else's. */
    private WantedObject own(Shape shape, AdapterAction.Call call) throws BackendRefusedException {
        return engine.settled(call.target()).stream()
                .filter(one -> one.key().kind().equals(shape.list().kind())
                        && keys(one.origin()).equals(keys(call.node())))
                .findFirst()
                .orElseThrow(
                        () -> new BackendRefusedException("the system has not accepted this entry from the target"));
    }

    private JsonNode act(Shape shape, Entries.Action action, AdapterAction.Call call) throws BackendException {
        TargetSystem system = engine.fresh(call.target(), model).system;
        WantedObject object = own(shape, call);
        var output = new AtomicReference<JsonNode>(JSON.createObjectNode());
        system.send(
                shape,
                object.key(),
                at -> output.set(requireNonNull(
                        action.run(at, EntryObjects.entry(object.body()), call.input(), call.caller()))));
        engine.context().changed(system.address);
        return requireNonNull(output.get());
    }

    private static List<Map<String, String>> keys(Path entry) {
        return entry.elements().stream().map(PathElement::keys).toList();
    }

    @Override
    public void release(TargetId target) {
        engine.release(target);
    }

    @Override
    public void close() {
        onClose.run();
    }
}
