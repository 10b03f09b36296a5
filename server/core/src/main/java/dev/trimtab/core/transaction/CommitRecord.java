package dev.trimtab.core.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.history.ReverseHistory;
import dev.trimtab.core.history.Transaction;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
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
    private static final String COMMITS = "pending-commits/";
    private static final ObjectMapper JSON = new ObjectMapper();

    /** A commit with the version of its record. */
    record Stored(CommitRecord commit, StoredRecord record) {
        /** Changes that remove it, unless somebody else has changed it first. */
        List<RecordChange> removal(RecordStore store) {
            List<RecordChange> changes = new ArrayList<>(List.of(RecordChange.remove(record)));
            commit.locked.forEach(target ->
                    store.find(lockKey(target)).map(RecordChange::remove).ifPresent(changes::add));
            return changes;
        }

        RecordChange withDeadline(Instant other) {
            var moved = new CommitRecord(
                    commit.id, commit.author, commit.begun, other, commit.anchor, commit.revision, commit.locked);
            return RecordChange.replace(record, moved.encode());
        }
    }

    static List<Stored> all(RecordStore store) {
        return store.records(COMMITS).stream().map(CommitRecord::decode).toList();
    }

    /** The commit that locks a target. */
    static Optional<Stored> of(TargetId target, RecordStore store) {
        return store.find(lockKey(target))
                .flatMap(lock -> store.find(COMMITS + new String(lock.value(), StandardCharsets.UTF_8)))
                .map(CommitRecord::decode)
                .filter(stored -> stored.commit().locked().contains(target));
    }

    static String lockKey(TargetId target) {
        return Confirmation.LOCKS + target;
    }

    List<RecordChange> creation() {
        List<RecordChange> changes = new ArrayList<>(List.of(RecordChange.create(COMMITS + anchor, encode())));
        byte[] name = anchor.value().getBytes(StandardCharsets.UTF_8);
        locked.forEach(target -> changes.add(RecordChange.create(lockKey(target), name)));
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

    private byte[] encode() {
        ObjectNode json = JSON.createObjectNode()
                .put("id", id)
                .put("author", author)
                .put("begun", begun.toString())
                .put("deadline", deadline.toString())
                .put("revision", revision);
        locked.forEach(target -> json.withArrayProperty("locked").add(target.value()));
        return json.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Stored decode(StoredRecord record) {
        try {
            JsonNode json = JSON.readTree(record.value());
            NavigableSet<TargetId> locked = new TreeSet<>();
            json.path("locked").forEach(name -> locked.add(new TargetId(name.asText())));
            Instant deadline = Instant.parse(json.path("deadline").asText());
            var commit = new CommitRecord(
                    json.path("id").asText(),
                    json.path("author").asText(),
                    json.has("begun") ? Instant.parse(json.path("begun").asText()) : deadline,
                    deadline,
                    new TargetId(record.key().substring(COMMITS.length())),
                    json.path("revision").asLong(),
                    locked);
            return new Stored(commit, record);
        } catch (IOException e) {
            throw new UncheckedIOException("record " + record.key() + " cannot be read", e);
        }
    }
}
