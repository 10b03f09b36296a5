/** The command {@code dials}. */
@NullMarked
package dev.trimtab.cli.feature.telemetry;

import org.jspecify.annotations.NullMarked;
