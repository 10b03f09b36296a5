package dev.trimtab.core.changeset;

import java.net.URLDecoder;
import com.google.common.base.Suppliers;
import dev.trimtab.core.store.CommitOutcome;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.Proposal;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.StoredRecord;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The change sets in the store, each below the name of its owner. Thread-safe. */
final class Drafts {
    private static final String KEYS = "change-sets/";

    private final ConfigStore store;

    Drafts(ConfigStore store) {
        this.store = store;
    }

    /**
     * A change set in its record.
     *
     * @param content is read out of the record when it is asked for
     */
    record Draft(StoredRecord record, Supplier<ChangeSet> content) {
        ChangeSet set() {
            return content.get();
        }

        Draft as(UnaryOperator<ChangeSet> view) {
            return new Draft(record, Suppliers.memoize(() -> view.apply(content.get())));
        }
    }

    /** Those of one owner that are not over, the oldest first. */
    List<Draft> of(String owner, Instant now) {
        return store.records(prefix(owner)).stream()
                .filter(record -> isAlive(record, now))
                .map(record -> draft(owner, record))
                .sorted((one, other) ->
                        one.set().created().compareTo(other.set().created()))
                .toList();
    }

    /** The owners whose names begin like this, and who have any. */
    List<String> owners(String beginning) {
        return store.records(KEYS + URLEncoder.encode(beginning, StandardCharsets.UTF_8)).stream()
                .map(record -> record.key().substring(KEYS.length(), record.key().lastIndexOf('/')))
                .distinct()
                .map(owner -> URLDecoder.decode(owner, StandardCharsets.UTF_8))
                .toList();
    }

    /** The versions of their records, by their ids. */
    Map<String, Long> versions(String owner, Instant now) {
        return store.records(prefix(owner)).stream()
                .filter(record -> isAlive(record, now))
                .collect(Collectors.toMap(record -> id(owner, record), StoredRecord::version));
    }

    /** What all of one owner but {@code id} take of the store. */
    long bytesBeside(String owner, String id, Instant now) {
        return store.records(prefix(owner)).stream()
                .filter(record -> isAlive(record, now) && !id(owner, record).equals(id))
                .mapToLong(record -> record.value().length)
                .sum();
    }

    private static String id(String owner, StoredRecord record) {
        return record.key().substring(prefix(owner).length());
    }

    Optional<Draft> find(String owner, String id, Instant now) {
        return store.find(prefix(owner) + id)
                .filter(record -> isAlive(record, now))
                .map(record -> draft(owner, record));
    }

    private static Draft draft(String owner, StoredRecord record) {
        return new Draft(record, Suppliers.memoize(() -> ChangeSetCodec.decode(id(owner, record), record.value())));
    }

    private static boolean isAlive(StoredRecord record, Instant now) {
        return ChangeSetCodec.edited(record.value()).plus(ChangeSet.LIFETIME).isAfter(now);
    }

    /** No owner's name leads to the change sets of another one: what could end it is escaped. */
    static String prefix(String owner) {
        return KEYS + URLEncoder.encode(owner, StandardCharsets.UTF_8) + "/";
    }

    /** Adds one, and removes those of everybody that are over. */
    void create(String owner, ChangeSet set, Instant now) {
        List<Proposal> over = store.records(KEYS).stream()
                .filter(record -> !isAlive(record, now))
                .map(record -> Proposal.ofRecords(List.of(RecordChange.remove(record))))
                .toList();
        if (!over.isEmpty()) {
            store.commit(over);
        }
        if (!change(RecordChange.create(prefix(owner) + set.id(), ChangeSetCodec.encode(set)))) {
            throw new IllegalStateException("there is a change set " + set.id() + " already");
        }
    }

    /**
     * Puts another one in the place of a draft; false if somebody else was faster.
     *
     * @param next as {@link ChangeSetCodec} writes it
     */
    boolean replace(Draft draft, byte[] next) {
        return change(RecordChange.replace(draft.record(), next));
    }

    /** Removes a draft; false if somebody else was faster. */
    boolean remove(Draft draft) {
        return change(RecordChange.remove(draft.record()));
    }

    /** Makes a draft that was removed again, just as it was. */
    void restore(Draft draft) {
        change(RecordChange.create(draft.record().key(), draft.record().value()));
    }

    private boolean change(RecordChange change) {
        return store.commit(List.of(Proposal.ofRecords(List.of(change)))).getFirst() instanceof CommitOutcome.Committed;
    }
}
