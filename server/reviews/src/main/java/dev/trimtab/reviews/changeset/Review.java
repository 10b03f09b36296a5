package dev.trimtab.reviews.changeset;

import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.Preview;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a change set if it were committed now. Immutable.
 *
 * @param conflicts in the order of the changes
 */
public record Review(ChangeSet set, Preview preview, List<Conflict> conflicts) {
    public Review {
        conflicts = List.copyOf(conflicts);
    }

    /** Everything that is wrong, with the numbers of the changes that are to blame; 0 where none is alone. */
    public List<Mistake> mistakes() {
        List<Mistake> found = Stream.concat(preview.refused().stream(), preview.broken().stream())
                .toList();
        return Stream.concat(set.erasedChanges().stream(), numbered(set, found).stream())
                .toList();
    }

    /** Mistakes of a command that was made from {@code set}, with the numbers that its changes have there. */
    static List<Mistake> numbered(ChangeSet set, List<Mistake> mistakes) {
        return mistakes.stream()
                .map(mistake -> mistake.numbered(operation ->
                        Math.toIntExact(set.changes().get(operation - 1).number())))
                .toList();
    }
}
