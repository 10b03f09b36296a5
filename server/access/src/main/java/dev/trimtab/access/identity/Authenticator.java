package dev.trimtab.access.identity;

import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.log.Leadership;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.core.port.audit.AuditEvent;
import dev.trimtab.core.port.audit.AuditEvent.Action;
import dev.trimtab.core.port.audit.AuditEvent.Outcome;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The one place where credentials become a principal, for every edge. May be called from any number of threads. */
public final class Authenticator {
    private final List<CredentialVerifier> verifiers;
    private final Predicate<String> isUser;
    private final Audit audit;
    private final Leadership leadership;
    private final BiConsumer<Session, Origin> used;

    /**
     * @param verifiers one for each kind of credentials, the cheapest first
     * @param isUser whether there is a user of this name. Other names are not recorded: people type passwords there by mistake
     * @param audit is told who was refused, and who signed in
     * @param leadership confirmed for each request, so that a node that is cut off answers nobody from old data
     * @param used is told of each request with a session
     */
    Authenticator(
            List<CredentialVerifier> verifiers,
            Predicate<String> isUser,
            Audit audit,
            Leadership leadership,
            BiConsumer<Session, Origin> used) {
        this.used = used;
        this.leadership = leadership;
        this.verifiers = List.copyOf(verifiers);
        this.isUser = isUser;
        this.audit = audit;
    }

    /** The same without a record. */
    public Authenticator(List<CredentialVerifier> verifiers) {
        this(verifiers, _ -> false, Audit.NONE, new Leadership() {}, (_, _) -> {});
    }

    /**
     * The sender of a request, and when that identity expires.
     *
     * @throws dev.trimtab.engine.failure.FailureException as {@link CredentialVerifier#verify}, or with {@code Unauthenticated} if no
     *     verifier knows the credentials
     */
    public Identity identify(Credentials credentials, Origin origin) {
        leadership.confirmLeadership();
        return verify(credentials, origin);
    }

    private Identity verify(Credentials credentials, Origin origin) {
        for (CredentialVerifier verifier : verifiers) {
            var identity = verifier.verify(credentials, origin);
            if (identity.isPresent()) {
                identity.get().session().ifPresent(session -> used.accept(session, origin));
                return identity.get();
            }
        }
        if (credentials instanceof Credentials.OfRocPortal(Credentials.Bearer bearer)) {
            return verify(bearer, origin);
        }
        throw new Failure.Unauthenticated(
                        credentials instanceof Credentials.None
                                ? "the request does not say who sent it: send a token, or a user's name and password"
                                : "the credentials are not accepted: this server does not know who issued them")
                .asException();
    }

    /** The principal of these credentials; throws as {@link #identify}. */
    public Principal authenticate(Credentials credentials) {
        return identify(credentials, Origin.SERVER).principal();
    }

    /** The sender of a request, with its origin; throws as {@link #identify}. */
    public Principal authenticate(Credentials credentials, Origin origin) {
        leadership.confirmLeadership();
        try {
            return verify(credentials, origin).principal().from(origin);
        } catch (FailureException e) {
            if (!(credentials instanceof Credentials.None)) {
                refused(
                        credentials instanceof Credentials.Basic(String name, String _) ? name : "",
                        origin,
                        e.failure());
            }
            throw e;
        }
    }

    /**
     * Logs a user in.
     *
     * @param name who they say they are; empty if they do not
     * @param login gives them something that proves it from now on, or throws
     * @param token the proof in the answer of {@code login}
     */
    public <T> T logIn(String name, Origin origin, Supplier<T> login, Function<T, String> token) {
        leadership.confirmLeadership();
        try {
            T answer = login.get();
            Principal principal = identify(new Credentials.Bearer(token.apply(answer)), origin)
                    .principal();
            audit.record(new AuditEvent(principal.from(origin), Action.SIGN_IN, "login", Outcome.DONE));
            return answer;
        } catch (FailureException e) {
            refused(name, origin, e.failure());
            throw e;
        }
    }

    /** Records a sign-in through the identity provider that has failed before there was a session. */
    public void refused(Origin origin, Failure failure) {
        refused("", origin, failure);
    }

    private void refused(String name, Origin origin, Failure failure) {
        var somebody = new Principal(isUser.test(name) ? name : "", Set.of(), "", origin);
        // Only the administrator can mend a wrong claim, and a browser is not told of it.
        List<String> what = name.isEmpty() ? List.of("login", failure.message()) : List.of("login");
        audit.record(new AuditEvent(somebody, Action.SIGN_IN, what, what.size(), Outcome.of(failure), 0));
    }
}
