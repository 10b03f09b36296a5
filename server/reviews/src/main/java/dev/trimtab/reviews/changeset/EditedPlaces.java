package dev.trimtab.reviews.changeset;

import dev.trimtab.core.command.Operation;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.util.HashSet;
import java.util.Set;

/** An index of the edited paths, so that thousands of operations need not be compared with each other. Not thread-safe. */
final class EditedPlaces {
    private record Place(TargetId target, Path path) {}

    /** The paths of all operations and their ancestors. A list as a whole is above its entries. */
    private final Set<Place> places = new HashSet<>();

    /** @param operation with its path as the model writes it */
    void add(Operation operation) {
        Path path = operation.path();
        while (places.add(new Place(operation.target(), path)) && !path.isRoot()) {
            Path parent = path.parent();
            places.add(new Place(
                    operation.target(), parent.child(path.elements().getLast().name())));
            path = parent;
        }
    }

    /** Whether an operation is at this place or below it. */
    boolean isAnyIn(TargetId target, Path path) {
        return places.contains(new Place(target, path));
    }
}
