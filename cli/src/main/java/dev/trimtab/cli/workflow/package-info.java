/** Commands that start and steer workflows. */
@NullMarked
package dev.trimtab.cli.workflow;

import org.jspecify.annotations.NullMarked;
