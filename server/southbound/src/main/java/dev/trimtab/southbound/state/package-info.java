/** Receives the backends' reports, and publishes them as state. */
@NullMarked
package dev.trimtab.southbound.state;

import org.jspecify.annotations.NullMarked;
