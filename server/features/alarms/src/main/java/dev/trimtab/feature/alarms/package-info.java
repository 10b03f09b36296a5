/** One list of all that needs somebody, and the routes that tell people. */
@NullMarked
package dev.trimtab.feature.alarms;

import org.jspecify.annotations.NullMarked;
