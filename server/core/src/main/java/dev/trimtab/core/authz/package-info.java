/**
 * Principals, policy decisions, and the sources of commands.
 *
 * <p>Values only: how a principal is authenticated and how a policy decides is for the server's edges and bindings.
 */
@NullMarked
package dev.trimtab.core.authz;

import org.jspecify.annotations.NullMarked;
