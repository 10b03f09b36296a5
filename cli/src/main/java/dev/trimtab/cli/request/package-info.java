/** The commands for change requests. */
@NullMarked
package dev.trimtab.cli.request;

import org.jspecify.annotations.NullMarked;
