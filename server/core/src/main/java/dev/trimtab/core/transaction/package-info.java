/**
 * The one way in for every change: authorise, build the candidate, validate, commit, publish.
 *
 * <p>{@link dev.trimtab.core.transaction.TransactionService} is the door; edges hand it a {@link
 * dev.trimtab.core.command.Command} and get a {@link dev.trimtab.core.command.CommitResult} or a failure.
 */
@NullMarked
package dev.trimtab.core.transaction;

import org.jspecify.annotations.NullMarked;
