package dev.trimtab.core.authz;

/**
 * An account at an identity provider. Only issuer and subject identify it (OpenID Connect Core, section 5.7): its name can change, and
 * a token can lack the name.
 *
 * @param isPerson whether it has signed in interactively, or the provider has marked its token as a person's
 */
public record ProviderAccount(String issuer, String subject, boolean isPerson) {}
