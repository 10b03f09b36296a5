/** Compliance rules: saved questions, and since when each of their matches is there. See ADR 124. */
@NullMarked
package dev.trimtab.feature.alarms.compliance;

import org.jspecify.annotations.NullMarked;
