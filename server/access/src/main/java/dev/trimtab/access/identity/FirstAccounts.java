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
        String password = randomPassword();
        return ensure(store, password) ? Optional.of(password) : Optional.empty();
    }

    /** The same with a given password. Returns whether the user was made just now. */
    public static boolean ensure(ConfigStore store, String password) {
        if (exist(store)) {
            return false;
        }
        var login = new Account.Password(PasswordHash.of(password, new SecureRandom()));
        return new Accounts(store).beginStrict(new Account("admin", "", Set.of(Account.ADMINISTRATOR), false, login));
    }

    public static boolean exist(ConfigStore store) {
        return new Accounts(store).exist();
    }

    public static String randomPassword() {
        return PasswordHash.randomPassword(new SecureRandom());
    }

    /** A text that changes with the password of {@code admin}; empty if there is no such user. */
    public static Optional<String> passwordStamp(ConfigStore store) {
        return new Accounts(store)
                .find("admin")
                .map(admin -> admin.login() instanceof Account.Password(PasswordHash hash) ? hash.stamp() : "");
    }

    /** What the operator must be told at each start about how passwords are kept. */
    public static Optional<String> warning() {
        return WeakHashes.warning();
    }
}
