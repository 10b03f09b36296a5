package dev.trimtab.access.identity;

import com.google.common.collect.Iterables;
import dev.trimtab.core.authz.Authorizer;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.audit.Audit;
import dev.trimtab.engine.failure.Failure;
import java.time.Clock;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The services for accounts, sessions and authentication.
 *
 * @param authenticator asked with each request
 * @param sessions logins with a name and a password
 * @param people the accounts, for those who manage them
 * @param sessionList the sessions and tokens of all kinds
 */
public record Identities(
        Authenticator authenticator, Sessions sessions, People people, SessionList sessionList, SigningKey signingKey) {
    /**
     * Puts the parts together, for a store that has accounts: see {@link FirstAccounts}.
     *
     * @param others know credentials that this server did not give out
     * @param refusesWeak what the settings say of weak passwords; empty if they say nothing
     * @param audit is told who logs in, and who is refused
     */
    public static Identities of(
            ConfigStore store,
            Authorizer authorizer,
            Tokens tokens,
            List<CredentialVerifier> others,
            Supplier<Optional<Boolean>> refusesWeak,
            Audit audit,
            Clock clock) {
        var accounts = new Accounts(store);
        var passwords = new Passwords(accounts, clock);
        var sessions = new Sessions(accounts, passwords, tokens);
        var serviceTokens = new ServiceTokens(accounts, clock);
        var own = Stream.of(sessions, serviceTokens, passwords).map(new RestoredAccounts(store)::guard);
        var people = new People(
                accounts,
                passwords,
                new WeakPasswords(() -> refusesWeak.get().orElseGet(accounts::beganStrict)),
                authorizer,
                clock);
        var use = new SessionUse(store, clock);
        Map<Session.Kind, SessionSource> sources =
                new EnumMap<>(Map.of(Session.Kind.LOGIN, sessions, Session.Kind.TOKEN, serviceTokens));
        Iterables.filter(others, SessionSource.class).forEach(provider -> sources.put(Session.Kind.PROVIDER, provider));
        var list = new SessionList(sources, use, people);
        return new Identities(
                new Authenticator(
                        Stream.concat(own, others.stream().map(other -> notAnAccount(other, accounts)))
                                .toList(),
                        name -> accounts.find(name).isPresent(),
                        audit,
                        store,
                        use::note),
                sessions,
                people,
                list,
                new SigningKey(store, tokens, list));
    }

    /** Rights, change sets and the audit record go by names, so nobody from elsewhere may have the name of an account here. */
    private static CredentialVerifier notAnAccount(CredentialVerifier other, Accounts accounts) {
        return credentials -> {
            Optional<Identity> identity = other.verify(credentials);
            identity.map(known -> known.principal().subject())
                    .filter(name -> accounts.find(name).isPresent())
                    .ifPresent(name -> {
                        throw new Failure.Unauthenticated("this server has a user '" + name
                                        + "' of its own, so nobody else can sign in with that name")
                                .asException();
                    });
            return identity;
        };
    }

    /** Checks a password that nobody has. The first check of a process takes several times as long as later ones. */
    public static void warmUp() {
        var _ = PasswordHash.ofNobody().matches("");
    }
}
