package dev.trimtab.access.audit;

import dev.trimtab.core.log.CommittedTransaction;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Selects the transactions that this node committed as the leader. Their events are in its audit log, and those of all others in another
 * node's. Thread-safe.
 */
public final class OwnTerms implements Predicate<CommittedTransaction> {
    /** Of a single node. */
    public static final OwnTerms ALL = new OwnTerms(null, List.of());

    /** The events of a term are complete a minute after it. */
    private static final int KEPT = 100;

    private final @Nullable Path file;
    private volatile List<String> terms;

    private OwnTerms(@Nullable Path file, List<String> terms) {
        this.file = file;
        this.terms = List.copyOf(terms);
    }

    /** Those that are noted in the folder of an audit log. */
    public static OwnTerms in(Path folder) throws IOException {
        Path file = folder.resolve("terms");
        return new OwnTerms(file, Files.exists(file) ? Files.readAllLines(file) : List.of());
    }

    /** Notes the term of this node's proposals, before it makes any. */
    public synchronized void add(long term) throws IOException {
        if (file != null) {
            List<String> more = Stream.concat(Stream.of(Long.toString(term)), terms.stream())
                    .limit(KEPT)
                    .toList();
            Path next = Files.write(file.resolveSibling("terms.new"), more);
            try (var channel = FileChannel.open(next, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
            terms = more;
        }
    }

    @Override
    public boolean test(CommittedTransaction transaction) {
        return file == null || terms.contains(Long.toString(transaction.id().getMostSignificantBits()));
    }
}
