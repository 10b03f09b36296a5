/**
 * Turns what a request carries into a {@link dev.trimtab.core.authz.Principal}, and keeps the accounts of users and programs in the store.
 *
 * <p>Both edges ask {@link dev.trimtab.access.identity.Authenticator}, which asks one {@link dev.trimtab.access.identity.CredentialVerifier} after
 * the other; nothing else decides who somebody is. Reasons: docs/adr/0005-passwords-and-tokens.md, docs/adr/0026-accounts-are-records.md.
 */
@NullMarked
package dev.trimtab.access.identity;

import org.jspecify.annotations.NullMarked;
