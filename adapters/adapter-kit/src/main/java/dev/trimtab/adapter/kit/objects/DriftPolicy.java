package dev.trimtab.adapter.kit.objects;

import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.Inspector;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Which drift may be corrected, and which has been. The policy is stored, since checks begin before the server's first Set. Thread-safe. */
final class DriftPolicy {
    private static final String REPORTS = "reports-drift/";
    private static final int CORRECTIONS_MAX = 1000;

    private final Map<TargetId, ChangeInfo> changes = new ConcurrentHashMap<>();
    private final Map<TargetId, Set<Path>> unrestored = new ConcurrentHashMap<>();
    private final Map<TargetId, Set<String>> takeOvers = new ConcurrentHashMap<>();
    private final Storage storage;
    private final Consumer<TargetId> onCorrection;
    private final Set<String> reporting = ConcurrentHashMap.newKeySet();
    private final Set<ObjectKey> requested = ConcurrentHashMap.newKeySet();
    private final Map<ObjectKey, Inspector.Difference> found = new HashMap<>();
    private final Map<TargetId, Set<Inspector.Difference>> corrected = new HashMap<>();

    /** @param onCorrection is told when a target gets a correction to take */
    DriftPolicy(Storage storage, Consumer<TargetId> onCorrection) throws IOException {
        this.onCorrection = onCorrection;
        this.storage = storage;
        reporting.addAll(storage.read(REPORTS).keySet());
    }

    /** For each target, only one thread at a time may call this. */
    void set(TargetId target, boolean reports) throws BackendUnavailableException {
        if (reports != corrects(target)) {
            return;
        }
        String key = REPORTS + target;
        try {
            storage.write(Collections.singletonMap(key, reports ? "" : null));
        } catch (IOException e) {
            throw new BackendUnavailableException("the drift policy cannot be stored: " + e.getMessage());
        }
        if (reports) {
            reporting.add(key);
        } else {
            reporting.remove(key);
        }
    }

    boolean corrects(TargetId target) {
        return !reporting.contains(REPORTS + target);
    }

    boolean corrects(TargetId target, ObjectKey key) {
        return corrects(target) || requested.contains(key);
    }

    /**
     * An object has drifted. Returns whether it is to be sent again.
     *
     * @param isRequested whether the server asks for the correction, and so writes it to the audit log itself
     */
    synchronized boolean noteDrift(
            TargetId target, ObjectKey key, Inspector.Difference difference, boolean isRequested) {
        if (isRequested) {
            requested.add(key);
        } else if (corrects(target)) {
            found.put(key, difference);
        }
        return corrects(target, key);
    }

    /** An object was lost in a restart of its system, so it is sent again under every policy. */
    synchronized void noteLost(ObjectKey key, Inspector.Difference difference) {
        requested.add(key);
        found.put(key, difference);
    }

    void noteWritten(TargetId target, ObjectKey key) {
        if (addsFirstCorrection(target, key)) {
            onCorrection.accept(target);
        }
    }

    private synchronized boolean addsFirstCorrection(TargetId target, ObjectKey key) {
        requested.remove(key);
        Inspector.Difference difference = found.remove(key);
        if (difference != null && corrected.getOrDefault(target, Set.of()).size() < CORRECTIONS_MAX) {
            corrected.computeIfAbsent(target, _ -> new LinkedHashSet<>()).add(difference);
        }
        return difference != null && corrected.getOrDefault(target, Set.of()).size() == 1;
    }

    synchronized void forget(Collection<ObjectKey> released) {
        released.forEach(key -> {
            requested.remove(key);
            found.remove(key);
        });
    }

    synchronized List<Inspector.Difference> takeCorrections(TargetId target) {
        return List.copyOf(Objects.requireNonNullElse(corrected.remove(target), Set.of()));
    }

    /** Whether somebody has allowed to take an object over. The undo of an import's undo brings back what that import was allowed. */
    boolean mayTakeOver(TargetId target, ObjectKey key) {
        return lastChange(target).undoesImport()
                || takeOvers.getOrDefault(target, Set.of()).contains(key.toString());
    }

    /** Notes the change that is applied now. A client that is behind may not have carried out the earlier ones yet. */
    void noteChange(TargetId target, ChangeInfo change, boolean isBehind) {
        takeOvers.merge(
                target, change.takesOver(), (earlier, now) -> isBehind ? Set.copyOf(Sets.union(earlier, now)) : now);
        changes.put(target, change);
        unrestored.remove(target);
    }

    /** The system has refused the values that others had given to the object of a node. */
    void noteUnrestored(TargetId target, Path node) {
        unrestored.computeIfAbsent(target, _ -> ConcurrentHashMap.newKeySet()).add(node);
    }

    /** The remarks on what the last change could not give back. */
    List<Remark> remarks(TargetId target) {
        return unrestored.getOrDefault(target, Set.of()).stream()
                .map(node -> new Remark(
                        node,
                        Remark.Status.DIFFERS,
                        "The system refuses the values that the object had before, so it keeps the configured ones.",
                        "the values that were configured last"))
                .toList();
    }

    ChangeInfo lastChange(TargetId target) {
        return changes.getOrDefault(target, ChangeInfo.NONE);
    }

    /** A change with the target's present policy, for a preview. */
    ChangeInfo withPolicy(TargetId target, ChangeInfo change) {
        return new ChangeInfo(
                change.transaction(),
                change.isUndo(),
                change.isUnconfirmed(),
                change.revision(),
                change.deleted(),
                !corrects(target),
                change.undoesImport());
    }
}
