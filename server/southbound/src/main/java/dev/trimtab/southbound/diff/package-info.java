/** Lookups and differences in configurations. Knows no backend. */
@NullMarked
package dev.trimtab.southbound.diff;

import org.jspecify.annotations.NullMarked;
