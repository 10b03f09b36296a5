/** The commands for SIM cards. */
@NullMarked
package dev.trimtab.cli.sim;

import org.jspecify.annotations.NullMarked;
