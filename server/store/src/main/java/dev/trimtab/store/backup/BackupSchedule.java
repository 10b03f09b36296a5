package dev.trimtab.store.backup;

import java.nio.file.Path;
import java.time.Duration;

/**
 * When the server takes backups by itself, and where it keeps them.
 *
 * @param interval from one backup to the next
 * @param keep how many stay; at least 1
 */
public record BackupSchedule(Path folder, Duration interval, int keep) {}
