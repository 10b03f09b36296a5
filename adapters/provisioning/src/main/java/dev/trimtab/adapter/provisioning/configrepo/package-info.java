/** The adapter {@code config-repo}: the files that set up a site. Source: ADR 57. */
@NullMarked
package dev.trimtab.adapter.provisioning.configrepo;

import org.jspecify.annotations.NullMarked;
