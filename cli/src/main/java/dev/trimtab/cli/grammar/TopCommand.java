package dev.trimtab.cli.grammar;

import dev.trimtab.cli.common.Terminal;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A command that follows {@code trimtab}, before it is built.
 *
 * @param aliases its other spellings
 * @param isNoun see {@link Grammar}
 * @param job its heading in the help; null if it is hidden
 * @param rank its position under that heading
 * @param maker makes a new instance at each call, as a {@link Syntax}, an annotated object or a spec
 */
public record TopCommand(
        String name,
        List<String> aliases,
        boolean isNoun,
        @Nullable Job job,
        int rank,
        Function<Terminal, Object> maker) {

    public static TopCommand hidden(String name, Function<Terminal, Object> maker) {
        return new TopCommand(name, List.of(), false, null, 0, maker);
    }

    /** Makes it a noun with these other spellings; see {@link Grammar}. */
    public TopCommand noun(String... spellings) {
        return new TopCommand(name, List.of(spellings), true, job, rank, maker);
    }

    /** Gives a verb other spellings. */
    public TopCommand alias(String... spellings) {
        return new TopCommand(name, List.of(spellings), false, job, rank, maker);
    }

    public boolean isCalled(String word) {
        return name.equals(word) || aliases.contains(word);
    }
}
