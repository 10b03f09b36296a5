package dev.trimtab.core.log;

/**
 * The link from one transaction of a target to the previous one.
 *
 * @param previous the transaction before that changed the target; 0 for the first
 * @param jump one from further back, so that a place far back is reached in few steps; 0 when there is none
 */
public record Earlier(long previous, long jump) {}
