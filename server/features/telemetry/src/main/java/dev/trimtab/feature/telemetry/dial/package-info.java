/** Measurements from Prometheus as state of targets, and the list of what Prometheus is to scrape. */
@NullMarked
package dev.trimtab.feature.telemetry.dial;

import org.jspecify.annotations.NullMarked;
