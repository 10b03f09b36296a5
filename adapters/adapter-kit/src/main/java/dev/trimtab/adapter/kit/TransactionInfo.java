package dev.trimtab.adapter.kit;

import java.time.Instant;

/**
 * The transaction that led to a configuration.
 *
 * @param number its index in the server's history
 * @param comment users' text; may be empty and may have several lines
 */
public record TransactionInfo(long number, String author, String comment, Instant time) {}
