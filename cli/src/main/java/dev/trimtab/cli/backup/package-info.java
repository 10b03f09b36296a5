/** Finds a backup among the nodes of a cluster that does not run yet, as the Helm chart needs it for a restore. */
@NullMarked
package dev.trimtab.cli.backup;

import org.jspecify.annotations.NullMarked;
