/** What Prometheus scrapes. */
@NullMarked
package dev.trimtab.api.metrics;

import org.jspecify.annotations.NullMarked;
