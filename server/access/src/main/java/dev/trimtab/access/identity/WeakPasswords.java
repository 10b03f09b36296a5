package dev.trimtab.access.identity;

import com.nulabinc.zxcvbn.Strength;
import com.nulabinc.zxcvbn.Zxcvbn;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Finds the passwords that a guesser tries first. Source: NIST SP 800-63B, section 5.1.1.2.
 *
 * @param isRefused whether such a one is refused, and not only warned of
 */
record WeakPasswords(BooleanSupplier isRefused) {
    /** Of the library's five; the two below it are found within a million guesses. */
    private static final int SCORE_MIN = 2;

    /** The library's time grows with the square of the length. */
    private static final int CHARACTERS_LOOKED_AT = 64;

    /** Its word lists take some megabytes, and a tenth of a second to read. */
    private static SoftReference<Zxcvbn> library = new SoftReference<>(null);

    private static synchronized Zxcvbn library() {
        Zxcvbn kept = library.get();
        if (kept == null) {
            kept = new Zxcvbn();
            library = new SoftReference<>(kept);
        }
        return kept;
    }

    /** A warning for a weak password that is taken. Throws {@link IllegalArgumentException} for one that is refused. */
    Optional<String> check(String user, String password) {
        Strength strength = library()
                .measure(
                        password.substring(0, Math.min(password.length(), CHARACTERS_LOOKED_AT)),
                        List.of(user, "trimtab"));
        if (strength.getScore() >= SCORE_MIN && !password.equalsIgnoreCase(user)) {
            return Optional.empty();
        }
        String fault =
                "the password is easy to guess: it is the user's name, a well-known password or a simple pattern, or close to one";
        if (isRefused.getAsBoolean()) {
            throw new IllegalArgumentException(fault + ". Choose another one, such as four unrelated words");
        }
        return Optional.of(fault + ". Set /system/passwords/weak to refuse, and such passwords are not taken");
    }
}
