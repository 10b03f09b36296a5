package dev.trimtab.core.log.checkpoint;

/** An idempotency key, whose it is, what it stands for, and the transaction that it led to. */
public record UsedKey(String principal, String text, String digest, long transaction) {}
