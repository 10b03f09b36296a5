/** Commands that start, show and steer rollouts. */
@NullMarked
package dev.trimtab.cli.feature.rollouts;

import org.jspecify.annotations.NullMarked;
