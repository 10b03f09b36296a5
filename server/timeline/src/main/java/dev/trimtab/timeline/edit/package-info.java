/** Transactions and their edits as the records of the API, in groups, and in sentences. */
@NullMarked
package dev.trimtab.timeline.edit;

import org.jspecify.annotations.NullMarked;
