package dev.trimtab.access.identity;

import dev.trimtab.core.authz.Principal;
import java.time.Instant;
import java.util.Optional;

/**
 * An authenticated principal.
 *
 * @param expires when the credentials stop being good by themselves; empty for a password
 */
public record Identity(Principal principal, Optional<Instant> expires, Optional<Session> session) {
    /** Of credentials that this server cannot end. */
    public Identity(Principal principal, Optional<Instant> expires) {
        this(principal, expires, Optional.empty());
    }
}
