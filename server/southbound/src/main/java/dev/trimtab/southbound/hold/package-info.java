/** Keeps changes from a backend that may be another one, or newer than our data. Source: ADR 130. */
@NullMarked
package dev.trimtab.southbound.hold;

import org.jspecify.annotations.NullMarked;
