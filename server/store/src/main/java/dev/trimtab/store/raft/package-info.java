/**
 * The replicated store: {@link dev.trimtab.core.log.ConfigStore} on Atomix's raft layer.
 *
 * <p>{@link dev.trimtab.store.raft.RaftConfigStore} is the door. Behind it an append goes through {@code BatchProposer} and {@code Proposer} into the
 * log, {@code StoreService} applies the log to a {@code StoreState} inside {@code StoreView}, and reads are answered from
 * that view. {@code DataFolder} and {@code JournalCheck} look at the files before Atomix does. Nothing outside this package
 * sees {@code io.atomix}. What is promised, and which of the library's faults is closed where: {@code docs/adr/0003}.
 */
@NullMarked
package dev.trimtab.store.raft;

import org.jspecify.annotations.NullMarked;
