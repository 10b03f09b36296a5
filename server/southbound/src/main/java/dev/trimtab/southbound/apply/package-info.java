/** The third step of delivery, and the only one that writes: sends a plan, reads it back, and records the results. */
@NullMarked
package dev.trimtab.southbound.apply;

import org.jspecify.annotations.NullMarked;
