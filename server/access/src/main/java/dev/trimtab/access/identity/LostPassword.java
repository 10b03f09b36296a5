package dev.trimtab.access.identity;

import dev.trimtab.core.log.ConfigStore;
import java.security.SecureRandom;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** The way back in for whoever has the server's machine, when no administrator knows a password any more. */
public final class LostPassword {
    private LostPassword() {}

    /**
     * Makes a user an administrator who is not disabled and has a new password; adds the user where there is none.
     *
     * @param store which no server uses
     * @return the password; it is not kept anywhere else
     * @throws IllegalArgumentException when {@code name} cannot be a user's, or is a service account's
     */
    public static String replace(ConfigStore store, String name) {
        var accounts = new Accounts(store);
        var random = new SecureRandom();
        String password = PasswordHash.randomPassword(random);
        var login = new Account.Password(PasswordHash.of(password, random));
        accounts.change(name, present -> Optional.of(administrator(name, present, login)));
        new RestoredAccounts(store).admit(name);
        return password;
    }

    private static Account administrator(String name, Optional<Account> present, Account.Login login) {
        if (present.filter(Account::isService).isPresent()) {
            throw new IllegalArgumentException("'" + name + "' is a service account and has no password");
        }
        Set<String> groups = new HashSet<>(present.map(Account::groups).orElse(Set.of()));
        groups.add(Account.ADMINISTRATOR);
        return new Account(name, present.map(Account::description).orElse(""), groups, false, login);
    }
}
