package dev.trimtab.access.audit;

import com.google.common.collect.Iterables;
import dev.trimtab.connections.AgeLimit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The retention of copied files: the newest are kept as long as the node's own, and take at most as much space as those with their refusals. */
record CopyBounds(Path audit, AuditSettings settings, AgeLimit age) {
    /** The files that are kept, of those that are here and those that are offered. */
    Set<Path> wanted(List<AuditOffer.Log> offered) throws IOException {
        Map<Path, AuditOffer.File> all = new HashMap<>();
        for (AuditOffer.Log log : Iterables.concat(AuditOffer.copies(audit), offered)) {
            NodeLog copy = NodeLog.copy(audit, log.id());
            log.files()
                    .forEach(file -> all.merge(
                            copy.file(file.first()), file, (one, other) -> one.bytes() < other.bytes() ? other : one));
        }
        List<Map.Entry<Path, AuditOffer.File>> newestFirst = new ArrayList<>(all.entrySet());
        newestFirst.sort(
                Map.Entry.<Path, AuditOffer.File>comparingByValue(Comparator.comparingLong(AuditOffer.File::modified))
                        .thenComparing(Map.Entry.comparingByKey())
                        .reversed());
        long oldest = oldest(all.values());
        Set<Path> wanted = new HashSet<>();
        long room = settings.bytes() + settings.bytes() / 2;
        for (var file : newestFirst) {
            room -= file.getValue().bytes();
            if (room >= 0 && file.getValue().modified() >= oldest) {
                wanted.add(file.getKey());
            }
        }
        return wanted;
    }

    /** Deletes the others. */
    void deleteOld() throws IOException {
        Set<Path> wanted = wanted(List.of());
        for (NodeLog copy : NodeLog.copies(audit)) {
            for (Path file : copy.files()) {
                if (!wanted.contains(file)) {
                    Files.deleteIfExists(file);
                }
            }
            if (copy.files().isEmpty() && copy.reach().millis() < oldest(List.of())) {
                copy.delete();
            }
        }
    }

    private long oldest(Collection<AuditOffer.File> copies) throws IOException {
        List<Path> own = Files.isDirectory(audit) ? AuditFiles.newestFirst(audit) : List.of();
        return age.of(
                        Duration.ofDays(settings.days()),
                        () -> Stream.concat(
                                own.stream().map(AuditFiles::modified),
                                copies.stream().map(file -> Instant.ofEpochMilli(file.modified()))))
                .toEpochMilli();
    }
}
