package dev.trimtab.core.approval;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import dev.trimtab.core.approval.ApprovalRequest.Status;
import dev.trimtab.core.changeset.ChangeSets;
import dev.trimtab.core.command.IdempotencyKey;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.history.Transaction;
import dev.trimtab.core.history.TransactionCodec;
import dev.trimtab.core.store.Base;
import dev.trimtab.core.store.CommittedTransaction;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The requests in the store. Each has two records: a small one that the check reads, and one with its difference. Thread-safe. */
final class Requests {
    static final int COUNT_MAX = 500;
    static final int OPEN_OF_ONE_AUTHOR_MAX = 50;
    static final int BYTES_MAX = 1_000_000;
    static final int BYTES_TOGETHER_MAX = 16_000_000;
    private static final Duration KEPT = Duration.ofDays(30);
    private static final String REQUESTS = "approvals/requests/";
    private static final String CHANGES = "approvals/changes/";
    private static final ObjectMapper JSON = new ObjectMapper()
            .registerModule(new SimpleModule()
                    .addSerializer(Instant.class, ToStringSerializer.instance)
                    .addDeserializer(Instant.class, new JsonDeserializer<>() {
                        @Override
                        public Instant deserialize(JsonParser in, DeserializationContext context) throws IOException {
                            return Instant.parse(in.getText());
                        }
                    }));

    private final RecordStore store;
    private final ChangeSets changeSets;
    private final InstantSource clock;

    record Stored(StoredRecord record, ApprovalRequest request, Status status) {
        RecordChange replacedBy(ApprovalRequest next) {
            return RecordChange.replace(record, encode(next));
        }
    }

    Requests(RecordStore store, ChangeSets changeSets, InstantSource clock) {
        this.store = store;
        this.changeSets = changeSets;
        this.clock = clock;
    }

    /** The newest first. */
    List<Stored> all() {
        return store.records(REQUESTS).stream()
                .map(this::decode)
                .sorted(Comparator.comparing((Stored one) -> one.request().created())
                        .reversed())
                .toList();
    }

    Optional<Stored> find(String id) {
        return store.find(REQUESTS + id).map(this::decode);
    }

    /** Empty if the request has just been removed. */
    Map<TargetId, TargetChange> changes(ApprovalRequest request) {
        return store.find(CHANGES + request.id())
                .map(record -> {
                    Map<TargetId, Revision> revisions = new HashMap<>();
                    request.targets().forEach(target -> revisions.put(new TargetId(target), Revision.NONE));
                    return TransactionCodec.decode(new CommittedTransaction(0, Base.UNKNOWN, revisions, record.value()))
                            .targets();
                })
                .orElse(Map.of());
    }

    /** The record of its change set, if that is as it was at the request. */
    Optional<StoredRecord> draft(ApprovalRequest request) {
        return Optional.ofNullable(request.draft())
                .flatMap(draft -> changeSets
                        .stored(request.author(), draft.id())
                        .filter(record -> record.version() == draft.version()));
    }

    private Stored decode(StoredRecord record) {
        try {
            ApprovalRequest request = JSON.readValue(record.value(), ApprovalRequest.class);
            return new Stored(record, request, status(request));
        } catch (IOException e) {
            throw new UncheckedIOException(record.key() + " cannot be read", e);
        }
    }

    private Status status(ApprovalRequest request) {
        if (request.committed() != null) {
            return Status.COMMITTED;
        }
        if (request.rejection().isPresent()) {
            return Status.REJECTED;
        }
        if (!clock.instant().isBefore(request.expires())) {
            return Status.EXPIRED;
        }
        if (request.draft() != null
                && request.draft().version() != 0
                && draft(request).isEmpty()) {
            return Status.OUTDATED;
        }
        return request.satisfies(request.needs()) ? Status.APPROVED : Status.WAITING;
    }

    private static byte[] encode(ApprovalRequest request) {
        try {
            return JSON.writeValueAsBytes(request);
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory failed", e);
        }
    }

    /** Adds one. Requests that have ended make room for it, the oldest first. */
    synchronized void add(ApprovalRequest request, Map<TargetId, TargetChange> changes) {
        byte[] difference = TransactionCodec.encode(
                new Transaction(0, request.created(), request.author(), "", IdempotencyKey.NONE, changes));
        if (difference.length > BYTES_MAX) {
            throw full("the difference has " + difference.length + " bytes, and a request for approval at most "
                    + BYTES_MAX + "; change less at once");
        }
        List<Stored> all = all();
        if (all.stream()
                        .filter(one ->
                                one.status().isOpen() && one.request().author().equals(request.author()))
                        .count()
                >= OPEN_OF_ONE_AUTHOR_MAX) {
            throw full(request.author() + " has " + OPEN_OF_ONE_AUTHOR_MAX
                    + " open requests for approval; commit or withdraw one first");
        }
        for (Stored oldest : all.reversed()) {
            boolean isOld = oldest.request().created().plus(KEPT).isBefore(clock.instant());
            if (!isOld && hasRoomFor(difference)) {
                break;
            }
            if (!oldest.status().isOpen()) {
                remove(oldest);
            }
        }
        if (!hasRoomFor(difference)) {
            throw full("there are at most " + COUNT_MAX + " open requests for approval, with " + BYTES_TOGETHER_MAX
                    + " bytes together; some have to be committed, rejected or withdrawn first");
        }
        if (!store.change(List.of(
                RecordChange.create(REQUESTS + request.id(), encode(request)),
                RecordChange.create(CHANGES + request.id(), difference)))) {
            throw new IllegalStateException("there is a request " + request.id() + " already");
        }
    }

    private boolean hasRoomFor(byte[] difference) {
        List<StoredRecord> all = store.records(CHANGES);
        return all.size() < COUNT_MAX
                && all.stream().mapToLong(record -> record.value().length).sum() + difference.length
                        <= BYTES_TOGETHER_MAX;
    }

    private static FailureException full(String message) {
        return new Failure.FailedPrecondition(message).asException();
    }

    /** Returns false if somebody else was faster. */
    boolean replace(Stored stored, ApprovalRequest next) {
        List<RecordChange> changes = new ArrayList<>(List.of(stored.replacedBy(next)));
        if (next.rejection().isPresent()) {
            temporaryDraft(next).ifPresent(changes::add);
        }
        return store.change(changes);
    }

    /** Returns false if somebody else was faster. */
    boolean remove(Stored stored) {
        List<RecordChange> changes = new ArrayList<>(List.of(RecordChange.remove(stored.record())));
        store.find(CHANGES + stored.request().id()).map(RecordChange::remove).ifPresent(changes::add);
        temporaryDraft(stored.request()).ifPresent(changes::add);
        return store.change(changes);
    }

    private Optional<RecordChange> temporaryDraft(ApprovalRequest request) {
        return draft(request)
                .filter(_ -> request.draft() != null && request.draft().isTemporary())
                .map(RecordChange::remove);
    }
}
