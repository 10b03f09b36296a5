package dev.trimtab.feature.gitops.files;

/** The comment at the top of a file that lacks what its exporter may not read. */
public final class PartialMark {
    private static final String START = "# trimtab: partial export";
    private static final String LINE = START + ". It lacks values that its author may not read.\n";

    private PartialMark() {}

    public static boolean isIn(String text) {
        return text.lines().takeWhile(line -> line.startsWith("#")).anyMatch(line -> line.startsWith(START));
    }

    /** Adds or removes the mark. */
    public static String set(String text, boolean isPartial) {
        if (isIn(text) == isPartial) {
            return text;
        }
        return isPartial ? LINE + text : text.replaceFirst("(?m)^" + START + ".*\\R?", "");
    }
}
