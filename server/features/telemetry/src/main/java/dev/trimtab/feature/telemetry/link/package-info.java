/** Links from objects to their logs. The server builds the URLs, and never calls a log server. See ADR 156. */
@NullMarked
package dev.trimtab.feature.telemetry.link;

import org.jspecify.annotations.NullMarked;
