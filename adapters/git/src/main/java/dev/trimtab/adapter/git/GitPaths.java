package dev.trimtab.adapter.git;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.errors.CorruptObjectException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectChecker;
import org.eclipse.jgit.lib.ObjectInserter;

/** Paths of files in a repository. */
public final class GitPaths {
    static final int PATH_CHARACTERS_MAX = 1024;
    private static final int NAME_BYTES_MAX = 255;
    /** Leaves room for a suffix such as {@code .yaml}. */
    private static final int ESCAPED_MAX = 200;

    private GitPaths() {}

    /**
     * A safe name of a file or folder for users' texts, such as the keys of a list entry. Other texts give another name.
     *
     * <p>The texts are percent-encoded and joined by commas. A name that is too long is cut and ends with a hash.
     */
    public static String escape(String... texts) {
        String name = Stream.of(texts).map(GitPaths::encode).collect(Collectors.joining(","));
        if (name.length() <= ESCAPED_MAX) {
            return name;
        }
        String hash = new ObjectInserter.Formatter()
                .idFor(Constants.OBJ_BLOB, name.getBytes(StandardCharsets.UTF_8))
                .name();
        return name.substring(0, ESCAPED_MAX - hash.length() - 1) + "+" + hash;
    }

    private static String encode(String text) {
        var name = new StringBuilder(text.isEmpty() ? "%" : "");
        for (byte each : text.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain =
                    each > 0 && (Character.isLetterOrDigit(each) || (!name.isEmpty() && "-_.".indexOf(each) >= 0));
            name.append(
                    isPlain
                            ? Character.toString(each)
                            : "%" + HexFormat.of().withUpperCase().toHexDigits(each));
        }
        return name.toString();
    }

    /** @throws IllegalArgumentException unless the path is relative, leads only downwards, and is safe to check out */
    static void require(String path) {
        if (path.length() > PATH_CHARACTERS_MAX
                || Stream.of(path.split("/"))
                        .anyMatch(name -> name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX)) {
            throw new IllegalArgumentException("a path has at most " + PATH_CHARACTERS_MAX
                    + " characters, and a name in it " + NAME_BYTES_MAX + " bytes");
        }
        if (path.chars().anyMatch(c -> c == '\\' || Character.isISOControl(c))) {
            throw new IllegalArgumentException("a path must not have backslashes or control characters");
        }
        try {
            new ObjectChecker().setSafeForMacOS(true).checkPath(path);
        } catch (CorruptObjectException e) {
            throw new IllegalArgumentException(
                    "'" + path + "' is not a path inside the repository: " + e.getMessage(), e);
        }
    }
}
