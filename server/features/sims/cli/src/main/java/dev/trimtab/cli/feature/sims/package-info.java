/** The commands for SIM cards. */
@NullMarked
package dev.trimtab.cli.feature.sims;

import org.jspecify.annotations.NullMarked;
