/** Tells people of alarms and of waiting approvals. */
@NullMarked
package dev.trimtab.feature.alarms.route;

import org.jspecify.annotations.NullMarked;
