/** Credentials in the store: where they are found, what may be written, and what is told of them. Source: ADR 31. */
@NullMarked
package dev.trimtab.access.credentials;

import org.jspecify.annotations.NullMarked;
