package dev.trimtab.core.transaction;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.core.command.Confirmation;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.history.ReverseHistory;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.core.log.history.TransactionCodec;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A commit that waits for its confirmation, as the store has it: one record, and a lock for each target that names it. They are written
 * with the transaction, and removed with the one that undoes it. If that undo fails, the record stays without its locks until somebody decides.
 *
 * @param begun when it was made; its deadline if an earlier release has made it
 * @param anchor the target after which the record is named; one that the commit changed, if it changed any
 * @param revision what the commit made of the anchor; 0 if it changed nothing
 * @param locked the targets that nobody else may change meanwhile
 * @param unchanged those of them that it only names
 * @param unlocked the targets that it changes without locking them, each with the revision that it made
 * @param failed null unless its undo has failed
 */
record CommitRecord(
        String id,
        String author,
        Instant begun,
        Instant deadline,
        TargetId anchor,
        long revision,
        NavigableSet<TargetId> locked,
        Set<TargetId> unchanged,
        Map<TargetId, Long> unlocked,
        @Nullable FailedUndo failed) {
    private static final Codec<CommitRecord> CODEC = Codec.json(CommitRecord::encode, CommitRecord::decode);

    /** @param reason may name any target */
    record FailedUndo(long transaction, String reason, PendingCommit.Cause cause) {}

    /** A commit with the version of its record. */
    record Stored(CommitRecord commit, Table.Row<CommitRecord> row) {
        private Stored(Table.Row<CommitRecord> row) {
            this(row.value(), row);
        }

        /** Changes that remove it, unless somebody else has changed it first. */
        List<RecordChange> removal(RecordStore store) {
            List<RecordChange> changes = new ArrayList<>(List.of(row.removal()));
            if (commit.failed == null) {
                commit.locked.forEach(target -> locks(store)
                        .find(target.value())
                        .map(Table.Row::removal)
                        .ifPresent(changes::add));
            }
            return changes;
        }

        /** Changes that end its locks. It takes the place of an earlier failed undo with the same anchor. */
        List<RecordChange> failure(RecordStore store, FailedUndo undo) {
            List<RecordChange> changes = removal(store);
            changes.add(failedUndos(store).change(commit.anchor.value(), commit.with(commit.deadline, undo)));
            return changes;
        }

        RecordChange withDeadline(Instant other) {
            return row.replacement(commit.with(other, null));
        }
    }

    private CommitRecord with(Instant until, @Nullable FailedUndo undo) {
        return new CommitRecord(id, author, begun, until, anchor, revision, locked, unchanged, unlocked, undo);
    }

    /** Whether it changes, adds or removes a target. */
    boolean changes(TargetId target) {
        return (locked.contains(target) && !unchanged.contains(target)) || unlocked.containsKey(target);
    }

    /** Those that lock their targets. */
    static List<Stored> all(RecordStore store) {
        return commits(store).rows().stream().map(Stored::new).toList();
    }

    static List<Stored> failed(RecordStore store) {
        return failedUndos(store).rows().stream().map(Stored::new).toList();
    }

    static Table<CommitRecord> failedUndos(RecordStore store) {
        return new Table<>(store, "failed-undos/", CODEC);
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
        if (failed != null) {
            return store.transaction(failed.transaction()).map(TransactionCodec::decode);
        }
        return ReverseHistory.find(store, anchor, revision);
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
        unchanged.stream().sorted().map(TargetId::value).forEach(json.putArray("unchanged")::add);
        new TreeMap<>(unlocked)
                .forEach((target, made) -> json.withObjectProperty("unlocked").put(target.value(), made));
        if (failed != null) {
            json.putObject("failed")
                    .put("transaction", failed.transaction())
                    .put("reason", failed.reason())
                    .put("cause", failed.cause().name());
        }
        return json;
    }

    private static CommitRecord decode(String anchor, JsonNode json) {
        NavigableSet<TargetId> locked = new TreeSet<>();
        json.path("locked").forEach(name -> locked.add(new TargetId(name.asText())));
        Instant deadline = Instant.parse(json.path("deadline").asText());
        // Earlier releases stored only whether it changed anything.
        Set<TargetId> unchanged = json.path("revision").asLong() == 0 && !json.has("unchanged")
                ? locked
                : json.path("unchanged")
                        .valueStream()
                        .map(name -> new TargetId(name.asText()))
                        .collect(Collectors.toSet());
        JsonNode failed = json.path("failed");
        return new CommitRecord(
                json.path("id").asText(),
                json.path("author").asText(),
                json.has("begun") ? Instant.parse(json.path("begun").asText()) : deadline,
                deadline,
                new TargetId(anchor),
                json.path("revision").asLong(),
                locked,
                unchanged,
                json.path("unlocked")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                one -> new TargetId(one.getKey()),
                                one -> one.getValue().asLong())),
                failed.isMissingNode()
                        ? null
                        : new FailedUndo(
                                failed.path("transaction").asLong(),
                                failed.path("reason").asText(),
                                PendingCommit.Cause.valueOf(failed.path("cause").asText("DEADLINE"))));
    }
}
