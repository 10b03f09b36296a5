package dev.trimtab.feature.alarms.list;

import com.google.common.collect.Iterables;
import dev.trimtab.access.policy.AlarmRights;
import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordQuota;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.log.history.EarlierTargets;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.core.log.retention.Retention;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.PastAlarms;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps each alarm that has cleared for as long as the history of transactions, within a limit of bytes. Thread-safe. See ADR 204. */
public final class AlarmHistory implements PastAlarms {
    private static final Logger log = LoggerFactory.getLogger(AlarmHistory.class);
    private static final String PREFIX = "alarms/past/";
    private static final long BYTES_MAX = 16 << 20;
    /** About what a record takes on the heap beside its value. */
    private static final int RECORD_BYTES = 200;

    private static final int TEXT_MAX = 300;
    private static final int WRITTEN_AT_ONCE = 500;
    private static final int UNSTORED_MAX = 50_000;

    private static final Duration PRUNED_EVERY = Duration.ofMinutes(10);

    private final RecordStore store;
    private final InstantSource clock;
    private final Kernel kernel;
    private final Table<Past> table;
    private final AgeLimit age;
    private final long bytesMax;
    private final Map<String, Past> unstored = new ConcurrentHashMap<>();
    /** The raised alarms by target, then by position. */
    private final Map<TargetId, Map<String, Alarm>> raised = new ConcurrentHashMap<>();

    private long bytes;
    private Instant pruned = Instant.MIN;

    /** The store's room for these records. They are pruned well before it is full. */
    public static final class Quota extends RecordQuota {
        public Quota() {
            super(PREFIX, "cleared alarms", 32);
        }
    }

    /** @param transaction the newest one when the alarm cleared, which tells its target from a later one with the same name */
    private record Past(Alarm alarm, long transaction) {}

    public AlarmHistory(Kernel kernel) {
        this(kernel.store(), kernel, kernel.clock(), new AgeLimit(kernel.clock()), BYTES_MAX);
    }

    AlarmHistory(RecordStore store, Kernel kernel, InstantSource clock, AgeLimit age, long bytesMax) {
        this.store = store;
        this.clock = clock;
        this.kernel = kernel;
        this.age = age;
        this.bytesMax = bytesMax;
        this.table = new Table<>(
                store,
                PREFIX,
                Codec.json(
                        past -> AlarmRecords.write(past.alarm()).put("transaction", past.transaction()),
                        (_, json) -> new Past(
                                AlarmRecords.read(json),
                                json.path("transaction").asLong())));
    }

    /** Follows a change of the list. It does not block. */
    void note(@Nullable Alarm before, Alarm after) {
        TargetId target = after.id().target();
        if (after.isRaised()) {
            raised.computeIfAbsent(target, _ -> new ConcurrentHashMap<>()).put(position(after), after);
        } else if (before != null && before.isRaised()) {
            if (unstored.size() < UNSTORED_MAX) {
                unstored.put(
                        target + "/" + position(after),
                        new Past(after.brief(TEXT_MAX), kernel.store().lastIndex()));
            }
            raised.computeIfPresent(target, (_, all) -> {
                all.remove(position(before));
                return all.isEmpty() ? null : all;
            });
        }
    }

    private static String position(Alarm alarm) {
        return PastAlarms.position(alarm.raised()) + alarm.id().digest().substring(0, 12);
    }

    private static String position(String id) {
        return id.substring(id.indexOf('/') + 1);
    }

    private static Instant time(String id) {
        return Instant.ofEpochMilli(Long.parseLong(position(id).substring(0, TIME_DIGITS)));
    }

    /** Stores the alarms that have cleared, and deletes old ones. What cannot be stored is tried again at the next call. */
    synchronized void maintain() {
        try {
            for (var some : Iterables.partition(List.copyOf(unstored.entrySet()), WRITTEN_AT_ONCE)) {
                List<RecordChange> changes = some.stream()
                        .map(one -> table.change(one.getKey(), one.getValue()))
                        .toList();
                if (store.change(changes)) {
                    some.forEach(one -> unstored.remove(one.getKey()));
                    bytes += changes.stream()
                            .mapToLong(change ->
                                    RECORD_BYTES + (long) change.value().orElseThrow().length)
                            .sum();
                }
                pruneIfDue();
            }
            pruneIfDue();
        } catch (FailureException e) {
            log.atDebug().setCause(e).log("cleared alarms cannot be stored yet");
        }
    }

    /** Beyond the limit of bytes, the oldest alarms go until a tenth of the room is free. */
    private void pruneIfDue() {
        Instant now = clock.instant();
        if (bytes <= bytesMax && Duration.between(pruned, now).abs().compareTo(PRUNED_EVERY) < 0) {
            return;
        }
        List<Table.Row<Past>> newestFirst = table.rows().stream()
                .sorted(Comparator.comparing((Table.Row<Past> row) -> position(row.id()))
                        .reversed())
                .toList();
        Instant limit = age.of(
                Duration.ofDays(Retention.setting(kernel.targets(), "days")),
                () -> newestFirst.stream().map(row -> time(row.id())));
        long room = newestFirst.stream().mapToLong(AlarmHistory::bytes).sum() > bytesMax ? bytesMax * 9 / 10 : bytesMax;
        Set<String> kept = new HashSet<>();
        long keptBytes = 0;
        for (Table.Row<Past> row : newestFirst) {
            if (keptBytes + bytes(row) > room) {
                break;
            }
            if (!time(row.id()).isBefore(limit)
                    || !row.value().alarm().changed().isBefore(limit)) {
                kept.add(row.id());
                keptBytes += bytes(row);
            }
        }
        table.removeIf(row -> !kept.contains(row.id()));
        bytes = keptBytes;
        pruned = now;
    }

    private static long bytes(Table.Row<Past> row) {
        return RECORD_BYTES + (long) row.record().value().length;
    }

    @Override
    public Stream<Raised> before(Principal reader, HistoryFilter filter, String before) {
        // An alarm moves from the raised ones to the unstored ones, and then to the table. This order misses none that
        // moves.
        Map<String, Supplier<Past>> all = new HashMap<>();
        filter.target()
                .map(target -> Stream.of(raised.getOrDefault(target, Map.of())))
                .orElseGet(() -> raised.values().stream())
                .forEach(some -> some.forEach((position, alarm) ->
                        all.put(alarm.id().target() + "/" + position, () -> new Past(alarm, Long.MAX_VALUE))));
        unstored.forEach((id, past) -> all.put(id, () -> past));
        table.rows(filter.target().map(target -> target + "/").orElse(""))
                .forEach(row -> all.put(row.id(), row::value));
        var rights = new AlarmRights(kernel.authorizer(), reader);
        return all.entrySet().stream()
                .filter(one -> filter.includes(time(one.getKey())))
                .map(one -> Map.entry(position(one.getKey()), one.getValue()))
                .filter(one -> before.isEmpty() || one.getKey().compareTo(before) < 0)
                .sorted(Map.Entry.<String, Supplier<Past>>comparingByKey().reversed())
                .toList()
                .stream() // decodes only what the caller takes
                .map(one -> one.getValue().get())
                .filter(past -> isShown(past, reader, filter)
                        && rights.mayRead(past.alarm().id().resource()))
                .map(past -> shown(past.alarm(), rights));
    }

    private boolean isShown(Past past, Principal reader, HistoryFilter filter) {
        Resource resource = past.alarm().id().resource();
        return filter.selects(resource.target())
                && (filter.path().isRoot() || filter.path().contains(resource.path()))
                && (past.transaction() >= kernel.transactions().earlierTargets().addedBy(resource.target())
                        || (filter.target().isEmpty() && EarlierTargets.areShownTo(reader, kernel.authorizer())));
    }

    private static Raised shown(Alarm alarm, AlarmRights rights) {
        String text = rights.mayReadText(alarm.id()) ? alarm.text() : alarm.id().type();
        return new Raised(
                position(alarm), alarm.id(), alarm.severity(), text, alarm.raised(), alarm.cleared(), alarm.page());
    }
}
