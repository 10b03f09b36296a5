/**
 * Events for clients: every transaction from the log, and the present status of targets, models and backends.
 *
 * <p>Each reader has the eyes of one principal. It reads at its own pace and nothing waits for it.
 */
@NullMarked
package dev.trimtab.queries.event;

import org.jspecify.annotations.NullMarked;
