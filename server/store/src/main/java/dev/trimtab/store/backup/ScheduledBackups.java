package dev.trimtab.store.backup;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.store.backup.BackupFolder.Saved;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a backup whenever the newest one of this store in the folder is older than the interval, and reports under {@code /system/backups}.
 *
 * <p>The folder is its only memory, so a restart or a new leader neither skips a backup nor takes one twice. See ADR 61.
 */
public final class ScheduledBackups implements Controller {
    private static final Logger log = LoggerFactory.getLogger(ScheduledBackups.class);
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Path STATE = Path.parse("/system/backups");
    private static final Duration POLL = Duration.ofSeconds(30);
    /** Each attempt may write the whole data folder to a disk that is full. */
    private static final Duration RETRY = Duration.ofMinutes(5);

    private final BackupSchedule schedule;
    private final BackupFolder folder;
    private final Backups backups;
    /** Random, so a server on an emptied data folder has another one. A restore brings it back. */
    private final Table<String> storeId;

    private final Targets targets;
    private final InstantSource clock;
    private volatile @Nullable Problem problem;
    private Map<String, String> reported = Map.of();

    private record Problem(Instant time, String reason) {}

    public ScheduledBackups(
            BackupSchedule schedule, Backups backups, RecordStore store, Targets targets, InstantSource clock) {
        this.storeId = new Table<>(store, "backups/store-id", Codec.TEXT);
        this.schedule = schedule;
        this.folder = new BackupFolder(schedule.folder());
        this.backups = backups;
        this.targets = targets;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "backups";
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public void run(Context context) throws InterruptedException {
        do {
            poll();
            context.succeeded();
        } while (context.sleep(POLL));
    }

    @Override
    public Optional<String> health() {
        return Optional.ofNullable(problem).map(Problem::reason);
    }

    @Override
    public boolean isInterruptible() {
        return false;
    }

    @Override
    public Thread.Builder thread() {
        return Thread.ofPlatform().daemon();
    }

    /** Takes a backup if one is due. */
    void poll() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
        Problem last = problem;
        if (last != null && Duration.between(last.time(), now).abs().compareTo(retry()) < 0) {
            return;
        }
        List<Saved> saved = List.of();
        try {
            String id = storeId.getOrCreate(Table.ONLY, () -> HexFormat.of().toHexDigits(RANDOM.nextInt()));
            saved = folder.list(id);
            if (last != null || !next(saved, now).isAfter(now)) {
                take(id, now);
                saved = folder.list(id);
            }
        } catch (IOException | UncheckedIOException | FailureException e) {
            log.atWarn().setCause(e).log("a scheduled backup failed");
            problem = new Problem(now, "no backup was taken into " + schedule.folder() + ": " + reason(e));
        }
        report(saved, now);
    }

    private void take(String id, Instant now) throws IOException {
        Optional<Backups.Backup> begun = backups.beginIfFree();
        if (begun.isEmpty()) {
            return; // somebody downloads one; it is still due at the next poll
        }
        try (Backups.Backup backup = begun.get()) {
            Saved taken = folder.save(id, backup, now);
            log.atInfo().addKeyValue("file", taken.file()).log("a scheduled backup was taken");
            folder.prune(id, taken, schedule.keep());
            problem = null;
        }
    }

    private Duration retry() {
        return Collections.min(List.of(RETRY, schedule.interval()));
    }

    private Instant next(List<Saved> saved, Instant now) {
        return newest(saved, now)
                .map(one -> one.time().plus(schedule.interval()))
                .orElse(now);
    }

    /** One from the future was taken while the clock was wrong, and must not put off the next one. */
    private static Optional<Saved> newest(List<Saved> saved, Instant now) {
        return saved.reversed().stream().filter(one -> !one.time().isAfter(now)).findFirst();
    }

    private static String reason(Exception e) {
        String reason = switch (e) {
            case AccessDeniedException _ -> "permission denied";
            case FileAlreadyExistsException taken -> "there is a file at " + taken.getFile();
            default -> String.valueOf(e.getMessage());
        };
        return reason.replaceAll("\\p{Cntrl}", " ");
    }

    private void report(List<Saved> saved, Instant now) {
        Map<String, String> leaves = new TreeMap<>();
        leaves.put("kept", Integer.toString(saved.size()));
        newest(saved, now).ifPresent(one -> {
            leaves.put("last-success", quoted(one.time()));
            leaves.put("last-file", quoted(one.file()));
        });
        Problem present = problem;
        leaves.put(
                "next",
                quoted(present == null ? next(saved, now) : present.time().plus(retry())));
        if (present != null) {
            leaves.put("last-error", quoted(present.reason()));
            leaves.put("last-error-time", quoted(present.time()));
        }
        if (!leaves.equals(reported)) {
            List<Edit> edits = new ArrayList<>(List.of(new Edit.Delete(STATE, "{}")));
            leaves.forEach((leaf, json) -> edits.add(new Edit.Put(STATE.child(leaf), json, null)));
            targets.report(TargetId.SYSTEM, edits, now);
            reported = leaves;
        }
    }

    private static String quoted(Object value) {
        return '"' + new String(JsonStringEncoder.getInstance().quoteAsString(value.toString())) + '"';
    }
}
