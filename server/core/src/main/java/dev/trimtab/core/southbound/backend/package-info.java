/** The port to a backend. */
@NullMarked
package dev.trimtab.core.southbound.backend;

import org.jspecify.annotations.NullMarked;
