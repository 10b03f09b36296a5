/** Transactions, change sets and the history. */
@NullMarked
package dev.trimtab.app.rest.transaction;

import org.jspecify.annotations.NullMarked;
