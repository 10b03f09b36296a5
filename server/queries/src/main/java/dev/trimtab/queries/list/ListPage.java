package dev.trimtab.queries.list;

import dev.trimtab.engine.schema.Match;
import java.util.Optional;

/**
 * Some entries of a list.
 *
 * @param entries a list that has only these, in their order
 * @param count how many entries match on all pages
 * @param next the cursor of the next page; empty on the last one
 */
public record ListPage(Match entries, int count, Optional<String> next) {}
