/** Filtered and sorted pages of lists, also of 100,000 entries. Hidden data is neither counted nor matched. */
@NullMarked
package dev.trimtab.queries.list;

import org.jspecify.annotations.NullMarked;
