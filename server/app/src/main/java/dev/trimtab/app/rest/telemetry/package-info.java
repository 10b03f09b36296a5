/** Metrics, timelines, dials, loops, and what Prometheus and proxies ask. */
@NullMarked
package dev.trimtab.app.rest.telemetry;

import org.jspecify.annotations.NullMarked;
