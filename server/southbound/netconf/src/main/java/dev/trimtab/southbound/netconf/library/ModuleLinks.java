package dev.trimtab.southbound.netconf.library;

import dev.trimtab.engine.yang.YangOutline;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * How a module's text refers to other modules.
 *
 * @param needs the names in its import and include statements
 * @param deviated the modules in the paths of its deviations
 */
record ModuleLinks(Set<String> needs, Set<String> deviated, boolean isSubmodule) {
    private static final Pattern PREFIX = Pattern.compile("(?:^|/)([\\w.-]++):");

    static ModuleLinks of(String text) {
        Set<String> needs = new LinkedHashSet<>();
        Map<String, String> imports = new HashMap<>();
        Set<String> deviated = new HashSet<>();
        boolean isSubmodule = false;
        for (YangOutline.Statement statement : YangOutline.statements(text).toList()) {
            isSubmodule |= statement.is("submodule");
            if (statement.is("import", "include")) {
                needs.add(statement.argument());
            } else if (!statement.importedModule().isEmpty()) {
                imports.put(statement.argument(), statement.importedModule());
            } else if (statement.is("deviation")) {
                PREFIX.matcher(statement.argument())
                        .results()
                        .map(prefix -> imports.get(prefix.group(1)))
                        .filter(Objects::nonNull)
                        .forEach(deviated::add);
            }
        }
        return new ModuleLinks(needs, deviated, isSubmodule);
    }
}
