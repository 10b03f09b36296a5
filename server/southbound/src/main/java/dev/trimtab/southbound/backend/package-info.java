/** The port to a backend. */
@NullMarked
package dev.trimtab.southbound.backend;

import org.jspecify.annotations.NullMarked;
