package dev.trimtab.store.raft;

import dev.trimtab.core.log.LoggedTransaction;
import dev.trimtab.core.log.StoreState;
import dev.trimtab.core.runtime.StartException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;

/**
 * Reads a Raft log of format 1 by letting Atomix replay it. Only Atomix knows which entries were applied: it skips repeated ones, and
 * those of expired sessions.
 */
final class Format1Log {
    private Format1Log() {}

    /**
     * Replays a log to its end.
     *
     * @param copy of the folder {@code raft}; Atomix appends to it
     * @param log gets every transaction, in order
     * @throws StartException when the log is damaged
     */
    static StoreState replay(Path copy, RaftSettings settings, Consumer<LoggedTransaction> log) {
        int entryBytesMax =
                new JournalCheck(copy, RaftNode.GROUP, settings.bounds().entryBytesMax()).run();
        var state = new StoreState(log);
        var view = new StoreView(state);
        var type = new StorePrimitiveType(self -> new Format1Service(self, view));
        var flush = new JournalFlush(new DiskSpace(copy, settings.bounds()));
        RaftSettings wide = settings.withBounds(settings.bounds().withEntryBytesMax(entryBytesMax));
        try (RaftNode node = RaftNode.open(wide, copy, type, flush);
                var proposer = new Proposer(node.client(), type, view, settings)) {
            CompletableFuture.anyOf(node.start(), view.failure()).join();
            // The session's entry comes after all others, so they are applied when it opens.
            proposer.openSession(System.nanoTime() + settings.startTimeout().toNanos());
        } catch (RuntimeException e) {
            Throwable cause = view.failure().getNow(e instanceof CompletionException ? e.getCause() : e);
            throw new StartException("its log cannot be read: " + cause.getMessage(), cause);
        }
        return state;
    }
}
