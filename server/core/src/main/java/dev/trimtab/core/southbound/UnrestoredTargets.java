package dev.trimtab.core.southbound;

import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.TargetId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The targets that exist although their configuration has not been read, as after a recovery that could not reach their repository. Such a
 * target is empty by accident, so nothing of it is sent or written anywhere until it is released. Thread-safe; calls block. Source:
 * docs/adr/0085.
 */
public final class UnrestoredTargets {
    /** A record has the reason, or nothing once somebody has released its target. */
    private static final String PREFIX = "unrestored/";

    private static final int REASON_MAX = 1000;

    private final RecordStore store;
    private final Consumer<TargetId> onChange;

    /** @param onChange told of a target that has been marked or released */
    public UnrestoredTargets(RecordStore store, Consumer<TargetId> onChange) {
        this.store = store;
        this.onChange = onChange;
    }

    /** Why a target is not restored; empty if it is. */
    public Optional<String> reason(TargetId target) {
        return store.find(PREFIX + target).map(UnrestoredTargets::text).filter(text -> !text.isEmpty());
    }

    /** Each with its reason. A target that was removed stays among them, since a rollback brings it back empty. */
    public SortedMap<TargetId, String> all() {
        SortedMap<TargetId, String> all = new TreeMap<>();
        store.records(PREFIX).forEach(record -> all.put(target(record), text(record)));
        all.values().removeIf(String::isEmpty);
        return all;
    }

    /** What marks a target in the transaction that adds it. If the target exists already, call {@link #marked} after the commit. */
    public RecordChange marking(TargetId target, String reason) {
        return change(target, reason.substring(0, Math.min(reason.length(), REASON_MAX)));
    }

    /** Stops sending a target whose {@link #marking} has been committed. */
    public void marked(TargetId target) {
        onChange.accept(target);
    }

    /** Marks a target without a transaction. */
    public void mark(TargetId target, String reason) {
        commit(marking(target, reason));
        marked(target);
    }

    /** Somebody says that a target's configuration is right as it is. {@link #isReleased} remembers that. */
    public void release(TargetId target) {
        commit(change(target, ""));
        onChange.accept(target);
    }

    public boolean isReleased(TargetId target) {
        return store.find(PREFIX + target)
                .filter(record -> text(record).isEmpty())
                .isPresent();
    }

    /** Forgets that these targets were released. */
    public void forgetReleases(Predicate<TargetId> targets) {
        store.records(PREFIX).stream()
                .filter(record -> text(record).isEmpty() && targets.test(target(record)))
                .forEach(record -> commit(RecordChange.remove(record)));
    }

    /** A target has got its configuration after all. Call it only when every reader sees that configuration. */
    public void restored(TargetId target) {
        store.find(PREFIX + target).ifPresent(record -> {
            commit(RecordChange.remove(record));
            onChange.accept(target);
        });
    }

    private RecordChange change(TargetId target, String text) {
        return new RecordChange(
                PREFIX + target,
                store.find(PREFIX + target).map(StoredRecord::version).orElse(RecordChange.ABSENT),
                Optional.of(text.getBytes(StandardCharsets.UTF_8)));
    }

    private void commit(RecordChange change) {
        if (!store.change(List.of(change))) {
            throw new Failure.Unavailable("the record " + change.key(), Duration.ofSeconds(1)).asException();
        }
    }

    private static TargetId target(StoredRecord record) {
        return new TargetId(record.key().substring(PREFIX.length()));
    }

    private static String text(StoredRecord record) {
        return new String(record.value(), StandardCharsets.UTF_8);
    }
}
