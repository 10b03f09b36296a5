/** The status of nodes and of their cluster. Values only. */
@NullMarked
package dev.trimtab.cluster.status;

import org.jspecify.annotations.NullMarked;
