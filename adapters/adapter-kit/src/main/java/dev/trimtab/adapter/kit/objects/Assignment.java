package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.ChangeInfo;
import dev.trimtab.adapter.kit.TransactionInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a system has yet to get of a target in the background. Thread-safe. */
final class Assignment {
    /** Beyond this many transactions that wait for a system, the oldest are merged into the next. */
    private static final int EARLIER_MAX = 100;

    private final List<WantedObject> wanted;
    private final Optional<TransactionInfo> transaction;
    private final boolean isTranslated;
    private volatile List<Assignment> earlier = List.of();
    private volatile boolean isDone;
    private volatile @Nullable BackendException failure;
    private volatile @Nullable Undo undo;

    record Undo(List<WantedObject> wanted, ChangeInfo change) {}

    /** @param isTranslated false if the configuration cannot be translated for the system; then it keeps what it holds */
    Assignment(List<WantedObject> wanted, Optional<TransactionInfo> transaction, boolean isTranslated) {
        this.wanted = wanted;
        this.transaction = transaction;
        this.isTranslated = isTranslated;
        this.isDone = !isTranslated;
    }

    /** Makes this one wait for its predecessor, instead of replacing it. */
    void follow(Assignment before) {
        List<Assignment> waiting = Stream.concat(before.earlier.stream(), Stream.of(before))
                .filter(one -> !one.isDone)
                .toList();
        earlier = List.copyOf(waiting.subList(Math.max(0, waiting.size() - EARLIER_MAX), waiting.size()));
    }

    /** Says that an undo led to it. */
    void markAsUndo(ChangeInfo change) {
        undo = new Undo(wanted, change);
    }

    /** Takes over the undo that its predecessor has not carried out. */
    void inheritUndo(Assignment before) {
        undo = before.undo;
    }

    /** What the last undo wanted, if the system may not have got that yet. */
    Optional<Undo> undo() {
        return Optional.ofNullable(undo);
    }

    /** What has to be sent first, the oldest first. */
    List<Assignment> earlier() {
        return earlier.stream().filter(one -> !one.isDone).toList();
    }

    /** The system has accepted or refused it. */
    void done() {
        isDone = true;
        undo = null;
        earlier = List.of();
    }

    void failed(@Nullable BackendException reason) {
        failure = reason;
    }

    /** Why the last try did not bring all of it to the system; null before the first has ended. */
    @Nullable BackendException failure() {
        return failure;
    }

    List<WantedObject> wanted() {
        return wanted;
    }

    Optional<TransactionInfo> transaction() {
        return transaction;
    }

    boolean isTranslated() {
        return isTranslated;
    }
}
