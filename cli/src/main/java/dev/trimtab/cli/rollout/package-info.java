/** Commands that start, show and steer rollouts. */
@NullMarked
package dev.trimtab.cli.rollout;

import org.jspecify.annotations.NullMarked;
