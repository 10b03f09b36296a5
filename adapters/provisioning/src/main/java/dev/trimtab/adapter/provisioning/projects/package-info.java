/** The adapter {@code kubernetes}: projects as objects of an API server. Source: ADR 57. */
@NullMarked
package dev.trimtab.adapter.provisioning.projects;

import org.jspecify.annotations.NullMarked;
