/**
 * What happens, for those who follow it from outside: transactions from the log, without a gap, and of targets, models and backends how
 * they are now.
 *
 * <p>Each reader has the eyes of one principal. It reads at its own pace and nothing waits for it.
 */
@NullMarked
package dev.trimtab.queries.event;

import org.jspecify.annotations.NullMarked;
