/** Committed transactions: how the log stores them, and who may see what of them. */
@NullMarked
package dev.trimtab.core.log.history;

import org.jspecify.annotations.NullMarked;
