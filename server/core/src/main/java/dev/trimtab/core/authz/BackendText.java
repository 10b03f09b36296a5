package dev.trimtab.core.authz;

import dev.trimtab.engine.json.Visibility;
import dev.trimtab.model.Path;
import java.util.Optional;

/**
 * A text from a backend, with the node that it is about. This is the one place that decides who reads such a text: whoever may read all of
 * that node. A system's own words may name anybody's values, so they are about the whole target. See ADR 248.
 */
public record BackendText(Path about, String words) {
    /** What everybody else is told. */
    public static final String HIDDEN = "the reason is shown to those who may read all of the target";

    public static BackendText raw(String words) {
        return new BackendText(Path.ROOT, words);
    }

    /** Tells from the decision on reading the target whether a text about the path is for this reader. */
    public static boolean isFor(PolicyDecision reader, Path about) {
        return reader.allows(about) || (reader.coversModel() && !reader.hidesKeyOf(about));
    }

    /** The same for a reader of whom only the view is at hand. */
    public static boolean isFor(Visibility reader, Path about) {
        return reader.visible(about) && reader.withSecretEntries().seesAllOf(about);
    }

    /** Returns the words without the secret keys of the paths in them; empty if they are not for this reader. */
    public Optional<String> shownTo(PolicyDecision reader) {
        return isFor(reader, about) ? Optional.of(reader.masked(words)) : Optional.empty();
    }
}
