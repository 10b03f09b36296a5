package dev.trimtab.queries.search;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds text in identifiers, names and values. Thread-safe.
 *
 * <p>Reads the configurations from end to end: some 100,000 entries in a tenth of a second. There is no index that every change would pay for.
 */
public final class SearchService {
    /** Most places in one result. */
    public static final int LIMIT_MAX = 1000;

    /** An IP or MAC address, or its beginning. */
    private static final Pattern ADDRESS = Pattern.compile("\\d+\\.\\d+\\.[\\d.]*|(\\p{XDigit}*:){2}[\\p{XDigit}:.]*");

    private static final int LENGTH_MAX = 200;
    private static final Duration TIME_MAX = Duration.ofSeconds(2);

    /**
     * Searches for a text, ignoring case. An address is looked for in the reported state too, since networks hand addresses out.
     *
     * @param targets the targets to search, in this order; hidden data is not found
     * @param limit 1 to {@link #LIMIT_MAX}
     * @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} for a text that is empty or has more than {@value
     *     #LENGTH_MAX} characters
     */
    public SearchResult search(List<VisibleTarget> targets, String wanted, int limit) {
        if (wanted.isBlank() || wanted.length() > LENGTH_MAX) {
            throw new Failure.Malformed(Path.ROOT, "a search is for 1 to " + LENGTH_MAX + " characters").asException();
        }
        var hits = new Hits(wanted.strip(), limit);
        long end = System.nanoTime() + TIME_MAX.toNanos();
        Content content = ADDRESS.matcher(wanted.strip()).matches() ? Content.ALL : Content.CONFIG;
        boolean isWhole = true;
        for (VisibleTarget target : targets) {
            isWhole = isWhole && new TargetSearch(target, hits, content, end).run();
        }
        return hits.result(isWhole);
    }
}
