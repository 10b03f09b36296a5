/** Builds and validates what a command would make of its targets. */
@NullMarked
package dev.trimtab.core.candidate;

import org.jspecify.annotations.NullMarked;
