/** What an edge hands to the transaction service, and what it gets back. */
@NullMarked
package dev.trimtab.core.command;

import org.jspecify.annotations.NullMarked;
