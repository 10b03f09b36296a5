/** Finds text in the configurations of all targets. */
@NullMarked
package dev.trimtab.queries.search;

import org.jspecify.annotations.NullMarked;
