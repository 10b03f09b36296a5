/** Commands, as the edges decode them, and their results. */
@NullMarked
package dev.trimtab.core.command;

import org.jspecify.annotations.NullMarked;
