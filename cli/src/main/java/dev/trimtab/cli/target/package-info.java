/** Commands for targets and their backends. */
@NullMarked
package dev.trimtab.cli.target;

import org.jspecify.annotations.NullMarked;
