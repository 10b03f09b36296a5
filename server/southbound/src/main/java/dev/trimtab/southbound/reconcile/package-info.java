/** Decides when a backend gets a change. */
@NullMarked
package dev.trimtab.southbound.reconcile;

import org.jspecify.annotations.NullMarked;
