package dev.trimtab.adapter.kit;

import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.engine.validation.Tolerance;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Every target of an adapter. A target begins with the first Set that names it; a server decides which targets it has, and an
 * adapter that insisted on a list of its own would only have to be told twice. Thread-safe.
 */
final class AdapterTargets {
    private final ServedModel served;
    private final Tolerance tolerance;
    private final Backend backend;
    private final Acceptances acceptances;
    private final int targetsMax;
    private final Map<TargetId, AdapterTarget> targets = new TreeMap<>();
    private final Set<Consumer<TargetId>> listeners = new CopyOnWriteArraySet<>();

    /** The last terms of released targets, the oldest first: a late Set of their master must not begin them again. */
    private final SequencedMap<TargetId, Term> released = new LinkedHashMap<>();

    AdapterTargets(ServedModel served, Tolerance tolerance, Backend backend, Acceptances acceptances, int targetsMax) {
        this.served = served;
        this.tolerance = tolerance;
        this.backend = backend;
        this.acceptances = acceptances;
        this.targetsMax = targetsMax;
    }

    /** Asks to be told which target's configuration or state changed, until the answer is run. The listener returns at once. */
    Runnable follow(Consumer<TargetId> listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    boolean reportsDeliveries() {
        return backend.reportsDeliveries();
    }

    boolean wantsEachTransaction() {
        return backend.wantsEachTransaction();
    }

    void changed(TargetId target) {
        listeners.forEach(listener -> listener.accept(target));
    }

    /** Reads what the last run accepted, and tells the backend. */
    synchronized void resume() throws IOException {
        for (TargetId id : acceptances.targets()) {
            open(id);
        }
        Map<TargetId, Configuration> accepted = new TreeMap<>();
        targets.forEach((id, target) -> accepted.put(id, target.configuration()));
        backend.onStateChange(this::changed);
        backend.resume(accepted);
    }

    /** A target as it is now; empty, if it has not begun. */
    TargetView view(TargetId id) {
        return find(id).map(AdapterTarget::view).orElseGet(() -> new TargetView(served, null, null));
    }

    /**
     * As {@link #view}, in parts; empty if the backend has none.
     *
     * @param top the root or a top-level node
     * @param before an earlier answer, to save work
     */
    Optional<TargetParts> parts(TargetId id, Path top, boolean isStateOnly, @Nullable TargetParts before) {
        TargetParts base = before == null ? TargetParts.empty(served) : before;
        return find(id).map(target -> backend.stateParts(id)
                        .map(state -> base.next(
                                top, isStateOnly ? null : target.tree().root().orElse(null), state)))
                .orElseGet(() -> Optional.ofNullable(before).map(_ -> TargetParts.empty(served)));
    }

    /** The target of a request that reads. */
    AdapterTarget require(String name) {
        return find(id(name))
                .orElseThrow(
                        () -> new Failure.NotFound("target '" + name + "' has no configuration here").asException());
    }

    private synchronized Optional<AdapterTarget> find(TargetId id) {
        return Optional.ofNullable(targets.get(id));
    }

    /** The target of a request that writes. */
    synchronized AdapterTarget begin(String name) {
        TargetId id = id(name);
        AdapterTarget target = targets.get(id);
        if (target == null && targets.size() >= targetsMax) {
            throw new Failure.Throttled("the adapter has all its " + targetsMax + " targets", Duration.ofMinutes(1))
                    .asException();
        }
        try {
            return target == null ? open(id) : target;
        } catch (IOException e) {
            throw new UncheckedIOException("target " + name + " cannot be opened", e);
        }
    }

    /** Ends a target; the next Set that names it begins a new one. */
    synchronized void remove(TargetId id, Term last) {
        targets.remove(id);
        released.putLast(id, last);
        if (released.size() > targetsMax) {
            released.pollFirstEntry();
        }
    }

    private AdapterTarget open(TargetId id) throws IOException {
        AdapterTarget target = AdapterTarget.open(
                id,
                new TargetTree(id, served, tolerance),
                acceptances.of(id),
                backend,
                released.getOrDefault(id, Term.NONE));
        targets.put(id, target);
        return target;
    }

    /** @throws dev.trimtab.engine.failure.FailureException for what is no name of a target */
    static TargetId id(String name) {
        try {
            return new TargetId(name);
        } catch (IllegalArgumentException e) {
            throw new Failure.Malformed(dev.trimtab.model.Path.ROOT, "prefix.target: " + e.getMessage()).asException();
        }
    }

    Optional<EffectAnalyzer> effectAnalyzer() {
        return backend.effectAnalyzer();
    }

    List<String> actionPaths() {
        return backend.actions().keySet().stream().map(Path::toString).sorted().toList();
    }

    boolean hasInspector() {
        return backend.inspector().isPresent();
    }

    boolean hasObserver() {
        return backend.observer().isPresent();
    }
}
