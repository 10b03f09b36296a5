/** What Prometheus scrapes. */
@NullMarked
package dev.trimtab.instruments.metrics;

import org.jspecify.annotations.NullMarked;
