/** Finds out what works at targets, and compares that before and after a change. Source: ADR 154. */
@NullMarked
package dev.trimtab.feature.rollouts.health;

import org.jspecify.annotations.NullMarked;
