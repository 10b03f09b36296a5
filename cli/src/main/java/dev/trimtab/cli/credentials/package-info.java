/** The commands for credentials in the store. */
@NullMarked
package dev.trimtab.cli.credentials;

import org.jspecify.annotations.NullMarked;
