package dev.trimtab.netconf.library;

import java.util.LinkedHashSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.Set;
/**
 * What a module's text needs and does, read without the parser: that needs all imports first.
 *
 * @param needs the names in its import and include statements
 */
record YangOutline(Set<String> needs, boolean deviates, boolean isSubmodule) {
    private static final Pattern TOKEN = Pattern.compile("(?s)//[^\\n]*+|/\\*.*?(?:\\*/|\\z)|\"(?:[^\"\\\\]++|\\\\.)*+\"?|'[^']*+'?|[{};]|[^\\s{};\"']++");

    static YangOutline of(String text) {
        Set<String> needs = new LinkedHashSet<>();
        boolean deviates = false;
        boolean isSubmodule = false;
        String keyword = "";
        for (Matcher tokens = TOKEN.matcher(text); tokens.find(); ) {
            String token = tokens.group();
            if (token.startsWith("//") || token.startsWith("/*")) { continue; }
            if ("{};".contains(token)) {
                keyword = "";
            } else if (keyword.isEmpty()) {
                keyword = token;
                deviates |= keyword.equals("deviation");
                isSubmodule |= keyword.equals("submodule");
            } else if (keyword.equals("import") || keyword.equals("include")) {
                needs.add(token.replaceAll("[\"']", ""));
            }
        }
        return new YangOutline(needs, deviates, isSubmodule);
    }
}
