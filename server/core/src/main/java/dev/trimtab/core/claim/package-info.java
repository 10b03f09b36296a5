/** Which service instances own which nodes of a target. See ADR 110. */
@NullMarked
package dev.trimtab.core.claim;

import org.jspecify.annotations.NullMarked;
