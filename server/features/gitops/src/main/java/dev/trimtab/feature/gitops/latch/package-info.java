/** When a value that the environment drives is written down, and what is observed of it. */
@NullMarked
package dev.trimtab.feature.gitops.latch;

import org.jspecify.annotations.NullMarked;
