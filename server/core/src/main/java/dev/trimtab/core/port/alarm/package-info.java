/** The port through which features raise and clear alarms. */
@NullMarked
package dev.trimtab.core.port.alarm;

import org.jspecify.annotations.NullMarked;
