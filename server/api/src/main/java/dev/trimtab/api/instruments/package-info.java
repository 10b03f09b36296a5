/** Wires metrics, logs, traces, dials and loops to the process and to its services. */
@NullMarked
package dev.trimtab.api.instruments;

import org.jspecify.annotations.NullMarked;
