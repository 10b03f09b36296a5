/** The commands {@code status} and {@code alarms}. */
@NullMarked
package dev.trimtab.cli.feature.alarms;

import org.jspecify.annotations.NullMarked;
