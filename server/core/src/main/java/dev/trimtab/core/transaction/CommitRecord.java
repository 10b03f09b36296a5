package dev.trimtab.core.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.history.ReverseHistory;
import dev.trimtab.core.history.Transaction;
import dev.trimtab.core.store.Codec;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.Table;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/**
 * A commit that waits for its confirmation, as the store has it: one record, and a lock for each target that names it. They are written
 * with the transaction, and removed with the one that undoes it.
 *
 * @param begun when it was made; its deadline if an earlier release has made it
 * @param anchor the target after which the record is named; one that the commit changed, if it changed any
 * @param revision what the commit made of the anchor; 0 if it changed nothing
 * @param locked the targets that nobody else may change meanwhile
 */
record CommitRecord(
        String id,
        String author,
        Instant begun,
        Instant deadline,
        TargetId anchor,
        long revision,
        NavigableSet<TargetId> locked) {
    private static final Codec<CommitRecord> CODEC = Codec.json(CommitRecord::encode, CommitRecord::decode);

    /** A commit with the version of its record. */
    record Stored(CommitRecord commit, Table.Row<CommitRecord> row) {
        private Stored(Table.Row<CommitRecord> row) {
            this(row.value(), row);
        }

        /** Changes that remove it, unless somebody else has changed it first. */
        List<RecordChange> removal(RecordStore store) {
            List<RecordChange> changes = new ArrayList<>(List.of(row.removal()));
            commit.locked.forEach(target ->
                    locks(store).find(target.value()).map(Table.Row::removal).ifPresent(changes::add));
            return changes;
        }

        RecordChange withDeadline(Instant other) {
            var moved = new CommitRecord(
                    commit.id, commit.author, commit.begun, other, commit.anchor, commit.revision, commit.locked);
            return row.replacement(moved);
        }
    }

    static List<Stored> all(RecordStore store) {
        return commits(store).rows().stream().map(Stored::new).toList();
    }

    /** The commit that locks a target. */
    static Optional<Stored> of(TargetId target, RecordStore store) {
        return locks(store)
                .get(target.value())
                .flatMap(commits(store)::find)
                .map(Stored::new)
                .filter(stored -> stored.commit().locked().contains(target));
    }

    /** By their anchors. */
    static Table<CommitRecord> commits(RecordStore store) {
        return new Table<>(store, "pending-commits/", CODEC);
    }

    /** For each locked target, the anchor of its commit. */
    static Table<String> locks(RecordStore store) {
        return new Table<>(store, Confirmation.LOCKS, Codec.TEXT);
    }

    List<RecordChange> creation(RecordStore store) {
        List<RecordChange> changes = new ArrayList<>(List.of(commits(store).creation(anchor.value(), this)));
        locked.forEach(target -> changes.add(locks(store).creation(target.value(), anchor.value())));
        return changes;
    }

    /** Empty if the commit changed nothing. Its index is not known yet when the record is written. */
    Optional<Transaction> transaction(ConfigStore store) {
        for (var log = ReverseHistory.of(store, anchor, Long.MAX_VALUE); revision > 0 && log.hasNext(); ) {
            Transaction next = log.next();
            if (Objects.requireNonNull(next.targets().get(anchor)).revision().value() == revision) {
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }

    private JsonNode encode() {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("author", author)
                .put("begun", begun.toString())
                .put("deadline", deadline.toString())
                .put("revision", revision);
        locked.forEach(target -> json.withArrayProperty("locked").add(target.value()));
        return json;
    }

    private static CommitRecord decode(String anchor, JsonNode json) {
        NavigableSet<TargetId> locked = new TreeSet<>();
        json.path("locked").forEach(name -> locked.add(new TargetId(name.asText())));
        Instant deadline = Instant.parse(json.path("deadline").asText());
        return new CommitRecord(
                json.path("id").asText(),
                json.path("author").asText(),
                json.has("begun") ? Instant.parse(json.path("begun").asText()) : deadline,
                deadline,
                new TargetId(anchor),
                json.path("revision").asLong(),
                locked);
    }
}
