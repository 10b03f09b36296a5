/**
 * Signing in with an OpenID Connect provider, such as Keycloak: its tokens become principals. Reasons:
 * docs/adr/0028-sign-in-with-a-provider.md.
 */
@NullMarked
package dev.trimtab.access.oidc;

import org.jspecify.annotations.NullMarked;
