/** Who owns each value, and the check that keeps other writers from what Git owns. */
@NullMarked
package dev.trimtab.feature.gitops.authority;

import org.jspecify.annotations.NullMarked;
