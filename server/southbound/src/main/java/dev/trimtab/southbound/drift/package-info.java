/** Compares what a backend has with what it was given. */
@NullMarked
package dev.trimtab.southbound.drift;

import org.jspecify.annotations.NullMarked;
