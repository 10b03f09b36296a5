/** The first step of delivery: reads a backend, and compares it with a configuration. Never writes to the backend. */
@NullMarked
package dev.trimtab.southbound.observe;

import org.jspecify.annotations.NullMarked;
