/** SIM cards: import and erasure. */
@NullMarked
package dev.trimtab.feature.sims;

import org.jspecify.annotations.NullMarked;
