package dev.trimtab.changes;

import dev.trimtab.core.command.Mistake;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Refuses written operations with everything that is wrong with them. */
public final class RefusedEditsException extends FailureException {
    /** The failure of a request with an operation that its edge could not read. */
    public static final Failure UNREADABLE =
            new Failure.Malformed(Path.ROOT, "an operation cannot be read; 'violations' says what is wrong with each");

    private static final long serialVersionUID = 1;

    private final transient List<Blame> blames;
    private final transient @Nullable ImportOffer offer;

    /** A mistake with the number of its written operation, and the path that this has led to. The path is null if no operation is alone to blame. */
    public record Blame(Mistake mistake, @Nullable Path path) {}

    RefusedEditsException(Failure failure, List<Blame> blames, @Nullable ImportOffer offer) {
        super(failure);
        this.blames = blames;
        this.offer = offer;
    }

    public List<Blame> blames() {
        return blames;
    }

    /** Returns the import that could help. */
    public Optional<ImportOffer> offer() {
        return Optional.ofNullable(offer);
    }
}
