/** Accounts, sessions, rights and the audit log. */
@NullMarked
package dev.trimtab.app.rest.identity;

import org.jspecify.annotations.NullMarked;
