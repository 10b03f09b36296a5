/** The commands for the server's keys. */
@NullMarked
package dev.trimtab.cli.keys;

import org.jspecify.annotations.NullMarked;
