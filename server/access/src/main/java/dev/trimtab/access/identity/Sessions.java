package dev.trimtab.access.identity;

import dev.trimtab.access.identity.Credentials.Basic;
import dev.trimtab.access.identity.Credentials.Bearer;
import dev.trimtab.core.authz.Origin;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.engine.failure.Failure;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Logins with a name and a password: each gives a token, which is good until it expires, its user logs out, is disabled or removed, or gets
 * another password. Thread-safe.
 */
public final class Sessions implements SessionSource {
    private final Accounts accounts;
    private final Passwords passwords;
    private final Tokens tokens;

    Sessions(Accounts accounts, Passwords passwords, Tokens tokens) {
        this.accounts = accounts;
        this.passwords = passwords;
        this.tokens = tokens;
    }

    /**
     * A token for a user.
     *
     * @throws dev.trimtab.engine.failure.FailureException as {@link CredentialVerifier#verify}
     */
    public Tokens.Issued login(Basic credentials, Origin origin) {
        Account user = passwords.verify(credentials.user(), credentials.password(), origin);
        return tokens.issue(user.name(), stamp(user));
    }

    /**
     * Ends the token of a login: nobody is known by it any more. Any other token stays as it is.
     *
     * @throws dev.trimtab.engine.failure.FailureException as {@link CredentialVerifier#verify}
     */
    public void logout(Bearer credentials) {
        if (tokens.isOurs(credentials.token())) {
            tokens.keepLogoutsOnlyOf(user -> accounts.find(user).isPresent());
            tokens.end(credentials.token());
        }
    }

    @Override
    public Optional<Identity> verify(Credentials credentials) {
        return credentials instanceof Bearer(String token) && tokens.isOurs(token)
                ? Optional.of(identity(tokens.verify(token)))
                : Optional.empty();
    }

    private Identity identity(Tokens.Claims claims) {
        Account user = userOf(claims)
                .orElseThrow(() -> new Failure.Unauthenticated(
                                "the token is not accepted: its user was changed since, or their sessions were ended; log in again")
                        .asException());
        var session = new Session(
                claims.id(),
                Session.Kind.LOGIN,
                user.name(),
                "",
                claims.issued().getEpochSecond(),
                claims.expires().getEpochSecond(),
                claims.key() + " " + claims.horizon().getEpochSecond() + " " + claims.stamp());
        return new Identity(
                new Principal(user.name(), user.groups(), "token"),
                Optional.of(claims.expires()),
                Optional.of(session));
    }

    private static Tokens.Claims claims(Session session) {
        String[] proof = session.proof().split(" ", 3);
        return new Tokens.Claims(
                session.id(),
                session.user(),
                proof[2],
                Instant.ofEpochSecond(session.created()),
                Instant.ofEpochSecond(session.expires()),
                Instant.ofEpochSecond(Long.parseLong(proof[1])),
                proof[0]);
    }

    private Optional<Account> userOf(Tokens.Claims claims) {
        return accounts.find(claims.subject())
                .filter(account -> !account.disabled() && stamp(account).equals(claims.stamp()));
    }

    /** A login stores nothing, so it is known by its use. */
    @Override
    public Stream<Session> sessions(List<Session> used) {
        return used.stream()
                .filter(session -> session.kind() == Session.Kind.LOGIN
                        && userOf(claims(session)).isPresent()
                        && tokens.whyEnded(claims(session)).isEmpty());
    }

    @Override
    public void end(Session session) {
        tokens.end(claims(session));
    }

    @Override
    public void endUnlisted(String user) {
        if (accounts.find(user).filter(account -> !account.isService()).isPresent()) {
            accounts.change(user, present -> present.map(Account::inNextGeneration));
        }
    }

    /**
     * A stamp that changes with the user's password, and its generation. No token matches that of an account without a password.
     */
    private static String stamp(Account account) {
        String password = account.login() instanceof Account.Password(PasswordHash hash) ? hash.stamp() : "";
        return account.generation() == 0 ? password : password + "." + account.generation();
    }
}
