/** The one history of changes, edits at devices and alarms. It merges three sources by time, and stores nothing. */
@NullMarked
package dev.trimtab.timeline;

import org.jspecify.annotations.NullMarked;
