/** Metrics for Prometheus. */
@NullMarked
package dev.trimtab.instruments.metrics;

import org.jspecify.annotations.NullMarked;
