package dev.trimtab.adapter.lifecycle;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.AdapterContext;
import dev.trimtab.adapter.kit.Backend;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.Delivery;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.Forecast;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Observer;
import dev.trimtab.adapter.kit.Preview;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.TransactionInfo;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Accepts each configuration at once. The clusters follow in the background, and each has its own status. */
final class LifecycleBackend implements Backend {
    private final AdapterContext context;
    private final LifecycleSettings settings;
    private final Map<TargetId, ManagedTarget> targets = new ConcurrentHashMap<>();
    private volatile Consumer<TargetId> onStateChange = _ -> {};

    LifecycleBackend(AdapterContext context, LifecycleSettings settings) {
        this.context = context;
        this.settings = settings;
    }

    @Override
    public void apply(TargetId target, Configuration configuration) throws BackendException {
        apply(target, configuration, ChangeInfo.NONE);
    }

    @Override
    public void apply(TargetId target, Configuration configuration, TransactionInfo transaction)
            throws BackendException {
        apply(target, configuration, new ChangeInfo(Optional.of(transaction), false, false));
    }

    @Override
    public void apply(TargetId target, Configuration configuration, ChangeInfo change) throws BackendException {
        target(target).apply(configuration.json(), change);
    }

    @Override
    public Optional<EffectAnalyzer> effectAnalyzer() {
        return Optional.of(new EffectAnalyzer() {
            @Override
            public List<DestructiveEffect> effects(
                    TargetId target, Configuration before, Configuration after, boolean isUndo) {
                return target(target).effects(before.json(), after.json(), isUndo);
            }

            @Override
            public boolean decidesTakeOvers() {
                return true;
            }

            @Override
            public boolean defersEffects() {
                return true;
            }
        });
    }

    @Override
    public Optional<Inspector> inspector() {
        return Optional.of(new Inspector() {
            @Override
            public List<Difference> drift(TargetId target, Configuration accepted) {
                return target(target).drift();
            }

            @Override
            public Discovery discover(TargetId target, JsonNode present) throws BackendException {
                return target(target).discover(present);
            }

            // The imported configuration itself says what is adopted.
            @Override
            public void prepareImport(TargetId target, Configuration imported) {}
        });
    }

    @Override
    public Optional<Observer> observer() {
        return Optional.of(new Observer() {
            @Override
            public List<Inspector.Difference> observe(TargetId target, Configuration configuration)
                    throws BackendException {
                return target(target).observe(configuration.json());
            }

            @Override
            public List<Inspector.Difference> takeCorrections(TargetId target) {
                return target(target).takeCorrections();
            }
        });
    }

    @Override
    public void prepareCorrection(TargetId target) {
        target(target).correct();
    }

    private ManagedTarget target(TargetId id) {
        return targets.computeIfAbsent(
                id, _ -> new ManagedTarget(id, context, settings, () -> onStateChange.accept(id)));
    }

    @Override
    public boolean reportsDeliveries() {
        return true;
    }

    @Override
    public List<Delivery> deliveries(TargetId target) {
        return target(target).deliveries();
    }

    /** A Config Repo gets one commit for each transaction. */
    @Override
    public boolean wantsEachTransaction() {
        return true;
    }

    /** Waits for the server to send the configuration: to act on an old one could remove or downgrade releases. */
    @Override
    public void resume(Map<TargetId, Configuration> accepted) {}

    @Override
    public Optional<Map<Path, String>> stateParts(TargetId target) {
        return Optional.of(target(target).state().parts());
    }

    @Override
    public String state(TargetId target) {
        return target(target).state().whole();
    }

    @Override
    public void onStateChange(Consumer<TargetId> listener) {
        onStateChange = listener;
    }

    @Override
    public Forecast forecast(TargetId target, Configuration before, Configuration after, boolean isUndo) {
        ManagedTarget managed = target(target);
        return new Forecast(managed.remarks(before.json()), managed.remarks(after.json()), List.of());
    }

    @Override
    public List<Remark> remarks(TargetId target) {
        return target(target).remarks();
    }

    @Override
    public List<Preview> preview(TargetId target, Configuration configuration) {
        return preview(target, configuration, false);
    }

    @Override
    public List<Preview> preview(TargetId target, Configuration configuration, boolean isUndo) {
        return target(target).preview(configuration.json(), isUndo);
    }

    @Override
    public void awaitDeletion(TargetId target) throws BackendException {
        target(target).awaitDeletion();
    }

    @Override
    public void release(TargetId target) {
        target(target).release(); // also if this instance was started only for that
        targets.remove(target);
    }

    @Override
    public void close() {
        targets.values().forEach(ManagedTarget::close);
    }
}
