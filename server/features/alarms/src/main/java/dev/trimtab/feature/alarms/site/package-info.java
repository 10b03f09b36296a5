/** The sources of alarms about the sites of the model {@code aether}. */
@NullMarked
package dev.trimtab.feature.alarms.site;

import org.jspecify.annotations.NullMarked;
