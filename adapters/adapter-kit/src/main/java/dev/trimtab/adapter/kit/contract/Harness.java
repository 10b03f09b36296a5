package dev.trimtab.adapter.kit.contract;

import static dev.trimtab.engine.json.Jackson.JSON;

import dev.trimtab.adapter.kit.EffectAnalyzer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.AdapterModel;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.fake.FakeContext;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Does with a backend what the server does. */
final class Harness implements AutoCloseable {
    private static final TargetId TARGET = OwnershipContract.TARGET;

    private final Subject subject;
    private final FakeContext context;
    private Backend backend;

    Harness(Subject subject, FakeContext context) throws IOException {
        this.subject = subject;
        this.context = context;
        this.backend = start();
    }

    private Backend start() throws IOException {
        Backend started = subject.start(context);
        started.onStateChange(_ -> {});
        started.resume(Map.of());
        return started;
    }

    void restart() throws IOException {
        backend.close();
        backend = start();
    }

    Backend backend() {
        return backend;
    }

    /** Restarts with an earlier storage, which the adapter takes for its present one. */
    void rewind(Map<String, String> earlier) throws IOException {
        backend.close();
        Map<String, @Nullable String> changes = new HashMap<>();
        backup().keySet().forEach(key -> changes.put(key, null));
        changes.putAll(earlier);
        context.storage().write(changes);
        backend = start();
    }

    Map<String, String> backup() throws IOException {
        return context.storage().read("");
    }

    void restore(Map<String, String> backup) throws IOException {
        backend.close();
        context.restore(backup);
        backend = start();
    }

    /** The adapter has lost its storage, and is reminded of a configuration. */
    void loseLedger(Configuration earlier) throws IOException {
        restore(Map.of());
        backend.remind(TARGET, List.of(earlier));
    }

    /** The target is removed, and added again without a configuration. */
    void removeTarget() throws IOException {
        backend.release(TARGET);
        restart();
    }

    Configuration configuration(SortedMap<Integer, Integer> variants) {
        return AdapterModel.configuration(context.model(), variants.isEmpty() ? "{}" : subject.configuration(variants));
    }

    boolean imports() {
        return backend.inspector().isPresent();
    }

    void prepareImport(Configuration imported) throws BackendException {
        Optional<Inspector> inspector = backend.inspector();
        if (inspector.isPresent()) {
            inspector.get().prepareImport(TARGET, imported);
        }
    }

    /** Sends a change with consent to all that it takes over. */
    void send(Configuration configuration, ChangeInfo change) throws BackendException {
        List<DestructiveEffect> effects = backend.effectAnalyzer()
                .filter(analyzer -> !analyzer.decidesTakeOvers())
                .map(analyzer -> analyzer.effects(
                        TARGET, configuration, configuration, change.isUndo(), EffectAnalyzer.Scope.CORRECTION))
                .orElse(List.of());
        backend.apply(TARGET, configuration, change.takingOver(effects));
    }

    /** Returns what a change destroys, without what it takes over; empty if the adapter names no effects. */
    Optional<List<DestructiveEffect>> effects(Configuration before, Configuration after, boolean isUndo) {
        return backend.effectAnalyzer().map(analyzer -> analyzer.effects(TARGET, before, after, isUndo).stream()
                .filter(one -> one.kind() != DestructiveEffect.Kind.TAKE_OVER && one.kind() != DestructiveEffect.Kind.UNKNOWN)
                .toList());
    }

    /** Returns when every system has the change. */
    void apply(Configuration configuration, boolean isUndo) throws BackendException {
        send(configuration, new ChangeInfo(Optional.empty(), isUndo, false));
        await("the systems are not in sync", this::isInSync);
    }

    /** Returns when the fence has stopped the change. The node leads again after {@code check}. */
    void applyDeposed(Configuration configuration, Runnable check) throws BackendException {
        context.lead(false);
        try {
            try {
                backend.apply(TARGET, configuration, ChangeInfo.NONE);
                await(
                        "the fence has not stopped the change",
                        () -> backend.state(TARGET).contains("does not lead"));
            } catch (BackendUnavailableException _) {
                // the fence's answer
            }
            check.run();
        } finally {
            context.lead(true);
        }
    }

    boolean isInSync() {
        try {
            JsonNode systems = JSON.readTree(backend.state(TARGET)).at("/trimtab-adapter:systems/system");
            return Set.of("in-sync", "not-verified").containsAll(systems.findValuesAsText("status"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void await(String failure, BooleanSupplier condition) {
        DeliveryContract.await(condition, () -> failure + "; the adapter's state is " + backend.state(TARGET));
    }

    @Override
    public void close() {
        backend.close();
    }
}
