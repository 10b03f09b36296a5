/** The controller of a repository, which follows it, writes back and latches; proposals; and recovery. */
@NullMarked
package dev.trimtab.feature.gitops.repository;

import org.jspecify.annotations.NullMarked;
