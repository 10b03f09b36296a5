package dev.trimtab.document;

import java.util.Locale;
import java.util.regex.Pattern;

/** The names in a folder of configuration, which has a folder for each target. The command line and the server share them. */
public final class ConfigFiles {
    private static final Pattern TARGET = Pattern.compile("[a-z0-9][a-z0-9.-]{0,62}");

    /** What lies in a folder and is neither a file nor a folder. It is never read. */
    public enum Special {
        LINK("a symbolic link"),
        SUBMODULE("a submodule"),
        OTHER("neither a file nor a folder");

        private final String words;

        Special(String words) {
            this.words = words;
        }

        /** Why it is an error, and the way out. */
        public String reason() {
            return "it is " + words + ", which is not read; put the files themselves here";
        }
    }

    private ConfigFiles() {}

    /** The first name of a path in small letters: the target that it may belong to. Empty if no target can have this name. */
    public static String target(String path) {
        int slash = path.indexOf('/');
        String name = (slash < 0 ? path : path.substring(0, slash)).toLowerCase(Locale.ROOT);
        return TARGET.matcher(name).matches() ? name : "";
    }

    /** Whether the file at this path is read: YAML or JSON in a target's folder that is not hidden. */
    public static boolean isRead(String path) {
        String target = target(path);
        return !target.isEmpty()
                && path.startsWith(target + "/")
                && !isHidden(path)
                && (path.endsWith(".yaml") || path.endsWith(".yml") || path.endsWith(".json"));
    }

    /** Whether a name below the target's folder begins with a dot. */
    public static boolean isHidden(String path) {
        return path.contains("/.");
    }
}
