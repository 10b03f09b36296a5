package dev.trimtab.app.yang;

import dev.trimtab.contract.credentials.AnnouncedModuleDto;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The modules in a device's Capabilities.
 *
 * @param versions by module: OpenConfig's version, a revision's date, or empty
 */
record Announced(SortedMap<String, String> versions) {
    private static final int NAMED_MAX = 50;

    /** SR Linux puts a module's namespace before its name. */
    static Announced of(Collection<AnnouncedModuleDto> modules) {
        SortedMap<String, String> versions = new TreeMap<>();
        modules.forEach(one -> versions.put(one.name().substring(one.name().lastIndexOf(':') + 1), one.versionOr("")));
        return new Announced(versions);
    }

    Set<String> names() {
        return versions.keySet();
    }

    /** Whether the device announces this module with this version or revision, or without any. */
    boolean has(String module, String version, String revision) {
        String own = versions.get(module);
        return own != null && (own.isEmpty() || own.equals(version) || own.equals(revision));
    }

    /** Describes a module of which the device has another version. */
    String difference(String module, String version) {
        return module + " (" + (version.isEmpty() ? "none" : version) + ", the device has " + versions.get(module)
                + ")";
    }

    /** Returns a warning that names the modules, or none if there are none. */
    static List<String> warning(String what, List<String> modules) {
        return modules.isEmpty()
                ? List.of()
                : List.of(what + ": " + modules.stream().limit(NAMED_MAX).collect(Collectors.joining(", "))
                        + (modules.size() > NAMED_MAX ? ", and " + (modules.size() - NAMED_MAX) + " more" : ""));
    }
}
