/** The format and the levels of the log. */
@NullMarked
package dev.trimtab.feature.telemetry;

import org.jspecify.annotations.NullMarked;
