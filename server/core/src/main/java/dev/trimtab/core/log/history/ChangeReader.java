package dev.trimtab.core.log.history;

import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Lineage;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.memory.WorkingMemory;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads the transactions that a filter selects one by one, as a principal may see them. Of a transaction it gives only the targets that the
 * filter names, so the history of one target costs nothing for the others. For one request, and one thread.
 */
public final class ChangeReader {
    /** The most changes of one target that are searched for undos. */
    private static final int UNDO_SEARCH_MAX = 1000;

    private final History history;
    private final ConfigStore store;
    private final Models models;
    private final Principal reader;
    private final HistoryFilter filter;
    private final UndoSearch undos;

    /**
     * One transaction that was examined.
     *
     * @param stored has no changes. Its comment and its idempotency key are not for the reader
     * @param bytes about what was decoded for it
     * @param entry empty if the transaction is hidden, or the filter does not select it
     */
    public record Step(Transaction stored, long bytes, Optional<History.Entry> entry) {}

    ChangeReader(History history, ConfigStore store, Models models, Principal reader, HistoryFilter filter) {
        this.history = history;
        this.store = store;
        this.models = models;
        this.reader = reader;
        this.filter = filter;
        this.undos = new UndoSearch(store, UNDO_SEARCH_MAX);
    }

    /** Returns a step for each transaction below an index, the newest first. */
    public Iterator<Step> below(long index) {
        long below = Math.min(index, history.firstWellAfter(filter.until()));
        Stream<Step> steps = filter.target()
                .map(target -> ofTarget(target, below))
                .orElseGet(() -> Streams.stream(ReverseHistory.of(store, below))
                        .map(whole -> step(whole, () -> history.commentFor(reader, whole))));
        return steps.takeWhile(step -> !History.isWellBefore(step.stored().time(), filter.since()))
                .iterator();
    }

    private Stream<Step> ofTarget(TargetId target, long below) {
        long added = history.addedBy(target);
        return Streams.stream(new TargetLog(store, target, below))
                .takeWhile(part -> part.index() >= added)
                .map(part -> {
                    Transaction decoded = TargetLog.transaction(part);
                    return step(decoded, () -> history.commentFor(reader, part, decoded));
                });
    }

    private Step step(Transaction decoded, Supplier<String> comment) {
        long bytes = decoded.targets().values().stream()
                .mapToLong(ChangeReader::bytes)
                .sum();
        WorkingMemory.current().need(WorkingMemory.COPIES * bytes);
        Optional<History.Entry> entry = Optional.of(decoded)
                .filter(one -> filter.includes(one.time()) && filter.fitsAuthorAndComment(one))
                .flatMap(one -> history.visible(reader, one.only(filter::selects), comment))
                .filter(one -> filter.fitsAuthorAndComment(one.transaction()) // a hidden comment matches nothing
                        && one.transaction().targets().values().stream().anyMatch(this::isAtPath));
        return new Step(decoded.only(_ -> false), bytes, entry);
    }

    /** Whether a change is at or below the path of the filter. */
    public boolean isAtPath(TargetChange change) {
        return new ChangesBelow(models, filter.path()).has(change);
    }

    /** Returns about the size of a change in the log. */
    public static long bytes(TargetChange change) {
        return change.edits().stream()
                .mapToLong(edit -> 100L
                        + switch (edit) {
                            case Edit.Put(var _, String json, String before) ->
                                json.length() + (before == null ? 0 : before.length());
                            case Edit.Delete(var _, String before) -> before.length();
                        })
                .sum();
    }

    /**
     * Returns the transaction that has undone an entry, with its changes and results at the entry's targets. Its comment is the one that the
     * reader may see. Its edits and the messages of its results are not for the reader.
     */
    public Optional<History.Entry> undoOf(History.Entry entry) {
        Set<TargetId> targets = entry.transaction().targets().keySet();
        return undos.undoOf(entry.transaction()).map(part -> {
            Transaction decoded = TargetLog.transaction(part);
            Transaction undo = (targets.size() == 1
                            ? decoded
                            : TransactionCodec.decode(part.whole().get()))
                    .only(targets::contains)
                    .commented(history.commentFor(reader, part, decoded));
            return new History.Entry(
                    undo,
                    history.outcomes().of(undo.index(), Maps.transformValues(undo.targets(), TargetChange::revision)));
        });
    }

    /**
     * Returns the transaction that the server has undone by itself with an entry, as {@link Step#stored} has it. Returns empty for any
     * other entry.
     */
    public Optional<Transaction> undoneAutomatically(History.Entry entry) {
        return entry.transaction().targets().entrySet().stream()
                .filter(one -> one.getValue().lineage().is(Lineage.Mark.AUTOMATIC))
                .findFirst()
                .flatMap(one -> Streams.stream(new TargetLog(
                                store, one.getKey(), entry.transaction().index()))
                        .limit(UNDO_SEARCH_MAX)
                        .filter(part -> part.revision()
                                        .compareTo(one.getValue().lineage().undone())
                                <= 0)
                        .findFirst()
                        .filter(part ->
                                part.revision().equals(one.getValue().lineage().undone())))
                .map(part -> TransactionCodec.decode(part.head()).only(_ -> false));
    }

    /** Returns the oldest transaction that is kept, if older ones that the filter selects may have been deleted. */
    public Optional<History.Oldest> oldest() {
        return history.oldest()
                .filter(oldest -> !History.isWellBefore(oldest.time(), filter.since())
                        && filter.target().map(history::addedBy).orElse(0L) < oldest.index());
    }
}
