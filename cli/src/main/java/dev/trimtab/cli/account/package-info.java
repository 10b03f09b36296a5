/** Commands for logins, accounts and rights. */
@NullMarked
package dev.trimtab.cli.account;

import org.jspecify.annotations.NullMarked;
