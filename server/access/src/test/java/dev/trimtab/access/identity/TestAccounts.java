package dev.trimtab.access.identity;

import dev.trimtab.core.log.ConfigStore;
import java.util.Map;
import java.util.Set;

/** Users for tests. They share one password, whose hash is the cheapest there is: a real one takes a tenth of a second to check. */
public final class TestAccounts {
    public static final String PASSWORD = "correct horse";

    private static final Account.Password LOGIN = new Account.Password(PasswordHash.parse(
            "$argon2id$v=19$m=8,t=1,p=1$c2l4dGVlbiBieXRlcy4uLg$455F/Q/0V4QgHpuquY8a/sPkc4MTJwOUEWuW/ZpQx7Y"));

    private TestAccounts() {}

    /**
     * Makes the first accounts of a store.
     *
     * @param groups of each user, by name
     */
    public static void begin(ConfigStore store, Map<String, Set<String>> groups) {
        new Accounts(store)
                .begin(groups.entrySet().stream()
                        .map(user -> new Account(user.getKey(), "", user.getValue(), false, LOGIN))
                        .toList());
    }
}
