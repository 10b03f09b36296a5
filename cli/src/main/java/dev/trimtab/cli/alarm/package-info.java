/** The commands {@code status} and {@code alarms}. */
@NullMarked
package dev.trimtab.cli.alarm;

import org.jspecify.annotations.NullMarked;
