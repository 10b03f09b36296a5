/** The sources of alarms that no other feature has: the server, backends, pools and rules. */
@NullMarked
package dev.trimtab.feature.alarms.source;

import org.jspecify.annotations.NullMarked;
