/** A target's configuration as files of YAML, and from files back to operations. */
@NullMarked
package dev.trimtab.feature.gitops.files;

import org.jspecify.annotations.NullMarked;
