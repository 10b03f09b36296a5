/** Transactions, change sets and the history. */
@NullMarked
package dev.trimtab.api.rest.transaction;

import org.jspecify.annotations.NullMarked;
