/** Runs the drift checks, and applies the drift policy. */
@NullMarked
package dev.trimtab.southbound.drift;

import org.jspecify.annotations.NullMarked;
