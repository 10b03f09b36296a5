package dev.trimtab.store.raft;

import dev.trimtab.core.log.CommittedTransaction;
import dev.trimtab.core.log.StoreState;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The transactions that a member has applied and is about to overwrite, until it knows that the cluster has them. See ADR 174.
 *
 * <p>Raft always brings them back, unless another member has gone back to an old disk image. Thread-safe; whoever replaces the
 * replica's files holds this object's lock.
 */
final class EarlierHistory {
    private static final Logger LOG = LoggerFactory.getLogger(EarlierHistory.class);

    private final DataFolder data;
    private final Replica replica;
    private final Path folder;

    /** What the cluster's history says of a transaction. */
    private enum Fate {
        KEPT,
        /** It has another one with this number. */
        REPLACED,
        /** It has not come so far. */
        MISSING
    }

    EarlierHistory(DataFolder data, Replica replica) {
        this.data = data;
        this.replica = replica;
        this.folder = data.transactions().resolveSibling("earlier-history");
    }

    /** Copies the files that go beyond the replica's state, which the log is about to write again. A failure stops no start. */
    synchronized void keepTail() {
        Path part = folder.resolveSibling("earlier-history.part");
        try {
            DurableFiles.delete(part);
            List<Path> files = replica.transactions().filesAfterLast();
            if (!files.isEmpty()) {
                Files.createDirectories(part);
                for (Path file : files) {
                    Files.copy(file, part.resolve(file.getFileName()));
                }
                Path place = newPlace(files);
                if (Files.notExists(place)) { // else a start without a leader has kept the same
                    DurableFiles.rename(part, place);
                }
                DurableFiles.delete(part);
            }
        } catch (IOException e) {
            LOG.atWarn().setCause(e).log("the newest transactions cannot be kept for a comparison with the cluster's");
        }
    }

    /** Named after the files, so that repeated starts keep one copy. */
    private Path newPlace(List<Path> files) throws IOException {
        Path last = files.getLast();
        String name = files.getFirst().getFileName() + " " + last.getFileName() + " " + Files.size(last) + " "
                + Files.getLastModifiedTime(last);
        return Files.createDirectories(folder)
                .resolve(UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8))
                        .toString());
    }

    /** Moves the whole history away, because a snapshot replaces it. */
    synchronized void keepAll() throws IOException {
        List<Path> files = DurableFiles.list(data.transactions());
        if (!files.isEmpty()) {
            Path place = newPlace(files);
            DurableFiles.delete(place);
            Files.move(data.transactions(), place);
        }
    }

    /**
     * Deletes what was kept, and writes those transactions to a file that the cluster lacks. The member must be up to date.
     *
     * @param hasAll whether it has applied every entry that is known to be committed
     */
    synchronized void compare(boolean hasAll) throws IOException {
        for (Path kept : DurableFiles.list(folder)) {
            List<CommittedTransaction> lost = new ArrayList<>();
            try (var files = TransactionFiles.open(kept, data.keyring(), 0)) {
                for (TransactionSegment segment : files.segments().reversed()) {
                    List<CommittedTransaction> all = segment.readWhatIsWhole();
                    List<CommittedTransaction> tail = all.reversed().stream()
                            .takeWhile(one -> fate(one) != Fate.KEPT)
                            .toList()
                            .reversed();
                    lost.addAll(0, tail);
                    if (tail.size() < all.size()) {
                        break; // two logs that agree on a transaction agree on all before it
                    }
                }
            }
            if (!lost.isEmpty()) {
                if (!hasAll && fate(lost.getFirst()) != Fate.REPLACED) {
                    continue;
                }
                Path file = new LostTransactions(folder.resolveSibling(".").normalize()).write(lost, data.keyring());
                LOG.atError()
                        .addKeyValue("count", lost.size())
                        .addKeyValue("file", file)
                        .log("the cluster has lost transactions that it had committed");
            }
            DurableFiles.delete(kept);
        }
    }

    /** One that retention has deleted cannot be compared. */
    private Fate fate(CommittedTransaction own) {
        long last = replica.view().read(StoreState::lastIndex);
        if (own.index() > last) {
            return Fate.MISSING;
        }
        return own.index() < replica.transactions().firstIndex()
                        || replica.transactions().read(own.index(), 1, last).stream()
                                .anyMatch(theirs -> theirs.index() == own.index()
                                        && theirs.id().equals(own.id()))
                ? Fate.KEPT
                : Fate.REPLACED;
    }
}
