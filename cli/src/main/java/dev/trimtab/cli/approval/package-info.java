/** Commands for changes that need a second person. */
@NullMarked
package dev.trimtab.cli.approval;

import org.jspecify.annotations.NullMarked;
