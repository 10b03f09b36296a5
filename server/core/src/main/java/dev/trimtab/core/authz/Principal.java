package dev.trimtab.core.authz;

import dev.trimtab.model.TargetId;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The user or program that acts.
 *
 * @param subject name that the audit record shows
 * @param groups what the policy goes by
 * @param method how the principal was authenticated: {@code password}, {@code token}, {@code certificate}, ...
 * @param origin from where
 * @param source of its commands
 * @param referable the only targets to which it may add references; null for all that it may read
 * @param providerAccount null unless an identity provider has authenticated it
 * @param proposal the id of the proposal that its command commits; null for any other command
 */
public record Principal(
        String subject,
        Set<String> groups,
        String method,
        Origin origin,
        Source source,
        @Nullable Set<TargetId> referable,
        @Nullable ProviderAccount providerAccount,
        @Nullable String proposal) {
    public Principal {
        groups = Set.copyOf(groups);
    }

    public Principal(String subject, Set<String> groups, String method, Origin origin) {
        this(subject, groups, method, origin, Source.CLIENT, null, null, null);
    }

    public Principal(String subject, Set<String> groups, String method) {
        this(subject, groups, method, Origin.SERVER);
    }

    /** A part of the server that acts with the rights of an administrator. */
    public static Principal ofServer(String subject, Source source) {
        return new Principal(subject, Set.of("administrator"), "configuration").as(source);
    }

    /** The same, somewhere else. */
    public Principal from(Origin other) {
        return new Principal(subject, groups, method, other, source, referable, providerAccount, proposal);
    }

    /** The same, as another source of commands. */
    public Principal as(Source other) {
        return new Principal(subject, groups, method, origin, other, referable, providerAccount, proposal);
    }

    /** The same, for whom the ends of references in all other targets do not exist. */
    public Principal referringOnlyTo(Set<TargetId> targets) {
        return new Principal(subject, groups, method, origin, source, Set.copyOf(targets), providerAccount, proposal);
    }

    /** The same, authenticated by an identity provider. */
    public Principal with(@Nullable ProviderAccount account) {
        return new Principal(subject, groups, method, origin, source, referable, account, proposal);
    }

    /** Whether it counts as a person for approvals. Service tokens and certificates are for programs. */
    public boolean isPerson() {
        return providerAccount != null
                ? providerAccount.isPerson()
                : method.equals("password") || method.equals("token");
    }

    public Actor actor() {
        return new Actor(
                subject, providerAccount == null ? null : providerAccount.issuer() + " " + providerAccount.subject());
    }

    /** The same, whose command has to make exactly the difference of a proposal. */
    public Principal committing(String id) {
        return new Principal(subject, groups, method, origin, source, referable, providerAccount, id);
    }

    public boolean mayReferTo(TargetId target) {
        return referable == null || referable.contains(target);
    }

    /** Whether it has signed in with an account of this server, and not through an identity provider or with a certificate. */
    public boolean hasAccount() {
        return Set.of("password", "token", "service-token").contains(method);
    }
}
