/** Configuration as code: export, plan, sealed secrets, repositories and recovery. */
@NullMarked
package dev.trimtab.cli.feature.gitops;

import org.jspecify.annotations.NullMarked;
