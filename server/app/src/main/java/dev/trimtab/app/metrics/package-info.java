/** What Prometheus scrapes. */
@NullMarked
package dev.trimtab.app.metrics;

import org.jspecify.annotations.NullMarked;
