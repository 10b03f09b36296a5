package dev.trimtab.engine.pattern;

import java.util.Map;

/** Rewrites a POSIX extended regular expression that is meant for whole texts as one of XML Schema. */
public final class PosixPattern {
    private static final String XSD_ESCAPES = "\\|.?*+(){}-[]^";
    private static final Map<String, String> CLASSES = Map.of(
            "[:alnum:]", "a-zA-Z0-9",
            "[:alpha:]", "a-zA-Z",
            "[:blank:]", " \\t",
            "[:digit:]", "0-9",
            "[:graph:]", "!-~",
            "[:lower:]", "a-z",
            "[:print:]", " -~",
            "[:space:]", "\\s",
            "[:upper:]", "A-Z",
            "[:xdigit:]", "0-9a-fA-F");

    private final String posix;
    private final boolean dollarIsAnchor;
    private final StringBuilder xsd = new StringBuilder();
    private int at;
    private int classDepth;
    private boolean isAtStartOfBranch = true;
    private boolean hasAnchor;

    private boolean hasStartAnchor;
    private boolean hasInnerDollar;

    /** Where {@code $} stands within a branch and no {@code ^} begins one, each {@code $} is a character, as in {@code iana-crypt-hash}. */
    private static PosixPattern of(String posix) {
        var read = new PosixPattern(posix, true);
        return read.hasInnerDollar && !read.hasStartAnchor ? new PosixPattern(posix, false) : read;
    }

    private PosixPattern(String posix, boolean dollarIsAnchor) {
        this.dollarIsAnchor = dollarIsAnchor;
        this.posix = posix;
        while (at < posix.length()) {
            next();
        }
    }

    /** Without the anchors at the start and end of each branch. Named classes and needless escapes are rewritten too. */
    public static String toXsd(String posix) {
        return of(posix).xsd.toString();
    }

    /** Whether a branch begins with {@code ^} or ends with {@code $}. */
    public static boolean isAnchored(String pattern) {
        return of(pattern).hasAnchor;
    }

    private void next() {
        char c = posix.charAt(at++);
        boolean wasAtStart = isAtStartOfBranch;
        isAtStartOfBranch = false;
        if (c == '\\' && at < posix.length()) {
            escape(posix.charAt(at++));
        } else if (classDepth > 0) {
            inClass(c);
        } else if ((c == '^' && wasAtStart) || (c == '$' && dollarIsAnchor && isAtEndOfBranch())) {
            hasStartAnchor |= c == '^';
            hasAnchor = true;
        } else {
            xsd.append(c);
            hasInnerDollar |= c == '$';
            classDepth = c == '[' ? 1 : 0;
            isAtStartOfBranch = c == '(' || c == '|';
            at += c == '(' && posix.startsWith("?:", at) ? 2 : 0;
        }
    }

    private boolean isAtEndOfBranch() {
        return at == posix.length() || posix.charAt(at) == '|' || posix.charAt(at) == ')';
    }

    private void escape(char c) {
        if (Character.isLetterOrDigit(c) || XSD_ESCAPES.indexOf(c) >= 0) {
            xsd.append('\\');
        }
        xsd.append(c);
    }

    private void inClass(char c) {
        for (Map.Entry<String, String> named : CLASSES.entrySet()) {
            if (posix.startsWith(named.getKey(), at - 1)) {
                xsd.append(named.getValue());
                at += named.getKey().length() - 1;
                return;
            }
        }
        xsd.append(c);
        if (c == ']') {
            classDepth--;
        } else if (c == '[' && posix.charAt(at - 2) == '-') { // a subtraction of XML Schema
            classDepth++;
        }
    }
}
