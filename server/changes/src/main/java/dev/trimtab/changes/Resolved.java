package dev.trimtab.changes;

import com.google.common.collect.Streams;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.DestructiveEffect;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.OperationsDigest;
import dev.trimtab.southbound.service.PriorImports.Import;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Edits as one command, with what has to happen before it.
 *
 * @param requested the operations that its idempotency key stands for, including the skipped ones
 * @param written null unless the operations were written as a transaction, or found as a way back
 * @param imports come before the command, in a transaction of their own
 * @param back null unless it is a way back
 */
record Resolved(
        Command command,
        List<Operation> requested,
        @Nullable Expanded written,
        List<Import> imports,
        List<String> remarks,
        @Nullable Way back) {
    /** The operations of the request. */
    List<Operation> own() {
        return written == null ? command.operations() : written.all();
    }

    /** The effects that only a way back has, such as those on accounts. */
    List<DestructiveEffect> effects() {
        return back == null ? List.of() : back.effects();
    }

    /** Returns the same edits with a command that needs no import. */
    Resolved with(Command other) {
        return new Resolved(other, requested, written, List.of(), remarks, back);
    }

    /** Whether a warning says that its imports are managed from then on. A way back has a list for that, and a plain delete leaves nothing. */
    boolean namesManaged() {
        return back == null && (written != null || !own().stream().allMatch(Operation.Delete.class::isInstance));
    }

    Resolved asDryRun() {
        return new Resolved(command.asDryRun(), requested, written, imports, remarks, back);
    }

    /** Returns null unless a dry run tells its author what has been matched. */
    @Nullable String matched() {
        if (back != null) {
            return places(own());
        }
        return written != null && written.isExpanded() ? OperationsDigest.of(own()) : null;
    }

    /** Stands for the places that a way back edits. A digest of the values would let a secret be guessed. */
    static String places(List<Operation> operations) {
        return OperationsDigest.of(operations.stream()
                .<Operation>map(one -> new Operation.Delete(one.target(), one.path()))
                .sorted(Comparator.comparing(one -> one.target() + " " + one.path()))
                .toList());
    }

    DeferredChanges.Tried tried(CommitResult result) {
        List<Part> parts = written != null
                ? written.parts()
                : Streams.mapWithIndex(
                                own().stream(),
                                (one, index) -> new Part(new Written((int) index + 1, one), List.of(one), false))
                        .toList();
        return new DeferredChanges.Tried(parts, command.comment(), result, back == null ? Set.of() : back.reversible());
    }
}
