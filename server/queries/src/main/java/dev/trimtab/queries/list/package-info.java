/**
 * Entries of lists as people look at them: in an order that stays, filtered, and a page at a time, also where there are 100,000. What the
 * reader may not see is neither counted nor matched.
 */
@NullMarked
package dev.trimtab.queries.list;

import org.jspecify.annotations.NullMarked;
