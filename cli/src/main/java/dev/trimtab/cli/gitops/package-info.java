/** Configuration as code: export, plan, sealed secrets, repositories, authority and recovery. */
@NullMarked
package dev.trimtab.cli.gitops;

import org.jspecify.annotations.NullMarked;
