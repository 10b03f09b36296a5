/** Rollouts of the model {@code lifecycle}: the functions that the workflow {@code rollout} calls, and how people see and steer it. */
@NullMarked
package dev.trimtab.feature.rollouts;

import org.jspecify.annotations.NullMarked;
