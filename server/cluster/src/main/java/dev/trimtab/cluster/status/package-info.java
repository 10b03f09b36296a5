/** What nodes say of themselves, and what follows for their cluster. Values only. */
@NullMarked
package dev.trimtab.cluster.status;

import org.jspecify.annotations.NullMarked;
