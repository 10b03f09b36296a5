package dev.trimtab.access.identity;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Somebody, or a program, that this server knows by itself.
 *
 * @param name 1 to 64 of {@code [A-Za-z0-9._@-]}; no two accounts have the same, of whatever kind
 * @param description what people should know of it, at most 200 characters; may be empty
 * @param groups what the policy goes by
 * @param disabled whether it is refused although its credentials are good
 * @param login how it proves who it is
 * @param generation how often it was enabled again, or all its sessions were ended; logins of an earlier generation are void
 */
public record Account(
        String name, String description, Set<String> groups, boolean disabled, Login login, int generation) {
    /** Group that may do everything; one user who is not disabled is always in it. */
    public static final String ADMINISTRATOR = "administrator";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,63}");
    private static final Pattern GROUP = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._@-]{0,127}");
    private static final int DESCRIPTION_CHARACTERS_MAX = 200;
    private static final int GROUPS_MAX = 100;

    /** The authentication method of an account. */
    public sealed interface Login {}

    /** A person's. */
    public record Password(PasswordHash hash) implements Login {}

    /** A program's, the oldest first. */
    public record Tokens(List<AccessToken> tokens) implements Login {
        public Tokens {
            tokens = List.copyOf(tokens);
        }
    }

    public Account {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("the name '" + name + "' is not 1 to 64 of [A-Za-z0-9._@-]");
        }
        if (description.length() > DESCRIPTION_CHARACTERS_MAX) {
            throw new IllegalArgumentException(
                    "a description has at most " + DESCRIPTION_CHARACTERS_MAX + " characters");
        }
        if (groups.size() > GROUPS_MAX) {
            throw new IllegalArgumentException("'" + name + "' would be in more than " + GROUPS_MAX + " groups");
        }
        for (String group : groups) {
            if (!GROUP.matcher(group).matches()) {
                throw new IllegalArgumentException(
                        "group '" + group + "' of '" + name + "' is not 1 to 128 of [A-Za-z0-9._@-]");
            }
        }
        groups = Set.copyOf(groups);
    }

    /** A new account. */
    public Account(String name, String description, Set<String> groups, boolean disabled, Login login) {
        this(name, description, groups, disabled, login, 0);
    }

    /** Whether this is a program's account. */
    public boolean isService() {
        return login instanceof Tokens;
    }

    /** The tokens of a program; a person has none. */
    public List<AccessToken> tokens() {
        return login instanceof Tokens(List<AccessToken> tokens) ? tokens : List.of();
    }

    boolean isAdministrator() {
        return login instanceof Password && !disabled && groups.contains(ADMINISTRATOR);
    }

    /** Whether it takes a way in or a group from what it was, and adds none. */
    boolean restricts(Account before) {
        boolean adds = (before.disabled && !disabled)
                || !before.groups.containsAll(groups)
                || !before.tokens().containsAll(tokens());
        return !adds
                && (disabled
                        || generation != before.generation
                        || !groups.equals(before.groups)
                        || !login.equals(before.login));
    }

    Account inNextGeneration() {
        return new Account(name, description, groups, disabled, login, generation + 1);
    }

    Account with(Login other) {
        return new Account(name, description, groups, disabled, other, generation);
    }
}
