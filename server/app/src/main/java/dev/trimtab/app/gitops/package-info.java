/** Configuration as code: files, repositories, authority for each path, and latching. {@link dev.trimtab.app.gitops.GitOps} is the way in. */
@NullMarked
package dev.trimtab.app.gitops;

import org.jspecify.annotations.NullMarked;
