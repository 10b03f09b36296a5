package dev.trimtab.queries.search;

import java.util.List;

/**
 * The matches of a search.
 *
 * @param found the best first
 * @param more whether there may be others: more were found than wanted, or time was up
 */
public record SearchResult(List<Found> found, boolean more) {}
