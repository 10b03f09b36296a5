/** Commands for transactions, events and the audit log. */
@NullMarked
package dev.trimtab.cli.history;

import org.jspecify.annotations.NullMarked;
