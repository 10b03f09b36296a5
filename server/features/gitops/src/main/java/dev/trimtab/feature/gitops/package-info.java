/** Configuration as code: files, repositories, authority for each path, and latching. {@link dev.trimtab.feature.gitops.control.GitOps} is the way in. */
@NullMarked
package dev.trimtab.feature.gitops;

import org.jspecify.annotations.NullMarked;
