/** Dials, the metrics of the services, timelines of transactions, and log levels. */
@NullMarked
package dev.trimtab.feature.telemetry;

import org.jspecify.annotations.NullMarked;
