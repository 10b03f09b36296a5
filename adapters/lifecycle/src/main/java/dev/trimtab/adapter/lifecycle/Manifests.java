package dev.trimtab.adapter.lifecycle;

import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Repairs the YAML that Helm prints. */
final class Manifests {

    private static final Pattern TOP_KEY = Pattern.compile("[a-zA-Z]+:");

    private Manifests() {}

    /** Helm 3 prints the files of CRDs with nothing between them. A new one begins where a key at the top is repeated. */
    static String separated(String files) {
        var text = new StringBuilder();
        Set<String> keys = new HashSet<>();
        for (String line : files.lines().toList()) {
            Matcher key = TOP_KEY.matcher(line);
            if (line.startsWith("---")) {
                keys.clear();
            } else if (key.lookingAt() && !keys.add(key.group())) {
                text.append("---\n");
                keys.retainAll(Set.of(key.group()));
            }
            text.append(line).append('\n');
        }
        return text.toString();
    }
}
