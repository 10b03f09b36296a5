/** Commands for control loops and their measurements. */
@NullMarked
package dev.trimtab.cli.loop;

import org.jspecify.annotations.NullMarked;
