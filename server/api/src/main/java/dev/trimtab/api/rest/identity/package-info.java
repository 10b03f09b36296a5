/** Accounts, sessions, rights and the audit log. */
@NullMarked
package dev.trimtab.api.rest.identity;

import org.jspecify.annotations.NullMarked;
