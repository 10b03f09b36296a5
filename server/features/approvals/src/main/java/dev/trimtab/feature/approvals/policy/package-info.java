/** The admission policy: a team's own rules in Open Policy Agent judge the difference that a change makes. See ADR 247. */
@NullMarked
package dev.trimtab.feature.approvals.policy;

import org.jspecify.annotations.NullMarked;
