package dev.trimtab.southbound.netconf.library;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a module's text needs and does, read without the parser: that needs all imports first.
 *
 * @param needs the names in its import and include statements
 * @param deviated the modules in the paths of its deviations
 */
record YangOutline(Set<String> needs, Set<String> deviated, boolean isSubmodule) {
    private static final Pattern TOKEN = Pattern.compile(
            "(?s)//[^\\n]*+|/\\*.*?(?:\\*/|\\z)|\"(?:[^\"\\\\]++|\\\\.)*+\"?|'[^']*+'?|[{};]|[^\\s{};\"']++");

    private static final Pattern PREFIX = Pattern.compile("[/\"']([\\w.-]++):");

    static YangOutline of(String text) {
        Set<String> needs = new LinkedHashSet<>();
        Map<String, String> imports = new HashMap<>();
        Set<String> deviated = new HashSet<>();
        String imported = "";
        boolean isSubmodule = false;
        String keyword = "";
        for (Matcher tokens = TOKEN.matcher(text); tokens.find(); ) {
            String token = tokens.group();
            if (token.startsWith("//") || token.startsWith("/*")) {
                continue;
            }
            if ("{};".contains(token)) {
                keyword = "";
            } else if (keyword.isEmpty()) {
                keyword = token;

                isSubmodule |= keyword.equals("submodule");
            } else if (keyword.equals("import") || keyword.equals("include")) {
                imported = unquoted(token);
                needs.add(imported);
            } else if (keyword.equals("prefix") && !imported.isEmpty()) {
                imports.put(unquoted(token), imported);
            } else if (keyword.equals("deviation")) {
                PREFIX.matcher(token)
                        .results()
                        .map(prefix -> imports.get(prefix.group(1)))
                        .filter(Objects::nonNull)
                        .forEach(deviated::add);
            }
        }
        return new YangOutline(needs, deviated, isSubmodule);
    }

    private static String unquoted(String token) {
        return token.replaceAll("[\"']", "");
    }
}
