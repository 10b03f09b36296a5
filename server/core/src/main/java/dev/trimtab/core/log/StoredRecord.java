package dev.trimtab.core.log;

/**
 * A small durable value beside the transactions: what a follower of the log remembers, or a draft.
 *
 * @param key names it; who owns a kind of records begins their keys with one word and a slash
 * @param version grows with each change of any record and is never used twice, so that an equal version is an equal record
 * @param value opaque to the store and not to be modified by anybody
 */
@SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
public record StoredRecord(String key, long version, byte[] value) {}
