/** Export of configurations as files, and plans that lead back to files. */
@NullMarked
package dev.trimtab.feature.gitops.plan;

import org.jspecify.annotations.NullMarked;
