/**
 * Keeps backends as the model says: one loop for each backend reads intended and applied, sends the difference, and records what
 * the backend answered.
 *
 * <p>How a backend is spoken to is behind {@link dev.trimtab.southbound.backend.Backend}.
 */
@NullMarked
package dev.trimtab.southbound;

import org.jspecify.annotations.NullMarked;
