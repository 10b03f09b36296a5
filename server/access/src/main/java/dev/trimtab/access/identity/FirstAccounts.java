package dev.trimtab.access.identity;

import dev.trimtab.core.log.ConfigStore;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.Set;

/** Sees to it that there are accounts when a server starts. */
public final class FirstAccounts {
    private FirstAccounts() {}

    /** The sentence that shows a new password to the operator. */
    public static String announcement(String user, String password) {
        return "user " + user + " has the password " + password + " ; it is shown this once, and kept as a hash only";
    }

    /**
     * Makes the user {@code admin} where there is nobody.
     *
     * @return the password of {@code admin} when it was made just now; it is not kept anywhere else
     */
    public static Optional<String> ensure(ConfigStore store) {
        var accounts = new Accounts(store);
        if (accounts.exist()) {
            return Optional.empty();
        }
        var random = new SecureRandom();
        String password = PasswordHash.randomPassword(random);
        var login = new Account.Password(PasswordHash.of(password, random));
        var admin = new Account("admin", "", Set.of(Account.ADMINISTRATOR), false, login);
        return accounts.beginStrict(admin) ? Optional.of(password) : Optional.empty();
    }

    /** What the operator must be told at each start about how passwords are kept. */
    public static Optional<String> warning() {
        return WeakHashes.warning();
    }
}
