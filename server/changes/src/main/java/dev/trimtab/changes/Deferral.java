package dev.trimtab.changes;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The plan of a change that ends after its answer.
 *
 * @param id names it from now on; null for a dry run
 * @param watched what its verification compares
 * @param unwatched what its verification cannot see
 */
public record Deferral(
        @Nullable String id, List<Wave> waves, List<String> watched, List<String> unwatched, List<String> warnings) {
    /** What every way in calls the id. */
    public static final String NAME = "rollout";

    /** The plan of a change that makes no difference, and that in the answer to a repeated request. */
    public static final Deferral NONE = new Deferral(null, List.of(), List.of(), List.of(), List.of());

    public record Wave(String name, List<String> targets) {}

    Deferral startedAs(String given) {
        return new Deferral(given, waves, watched, unwatched, warnings);
    }
}
