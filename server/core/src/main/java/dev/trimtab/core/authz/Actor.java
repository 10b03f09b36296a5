package dev.trimtab.core.authz;

import org.jspecify.annotations.Nullable;

/**
 * The identity that is stored with a request, a decision or a transaction. It decides who counts as a second person. See ADR 132.
 *
 * @param account issuer and subject at an identity provider, separated by a space; null for none, and in records before 0.6.0
 */
public record Actor(String name, @Nullable String account) {
    /** Whether the names or the accounts are equal. A token without a name has its subject as its name. */
    public boolean isSameAs(Actor other) {
        return name.equals(other.name)
                || (account != null && account.equals(other.account))
                || hasSubject(other.name)
                || other.hasSubject(name);
    }

    private boolean hasSubject(String subject) {
        return account != null && account.substring(account.indexOf(' ') + 1).equals(subject);
    }
}
