/** Traces for a collector, and the same stages as the timeline of each transaction. */
@NullMarked
package dev.trimtab.instruments.trace;

import org.jspecify.annotations.NullMarked;
