package dev.trimtab.core.target;

import java.util.List;

/**
 * The allow-list of a target's adapters: its {@code adapter-access}.
 *
 * @param hosts names, {@code *.DOMAIN}, addresses or prefixes, each with a port or for all ports
 * @param repositories URLs or paths; one that ends with {@code /*} stands for all below it
 * @param credentials names of folders
 */
public record AdapterAccess(List<String> hosts, List<String> repositories, List<String> credentials) {
    public static final AdapterAccess NONE = new AdapterAccess(List.of(), List.of(), List.of());

    /** The order in which they were written means nothing. */
    public AdapterAccess {
        hosts = hosts.stream().sorted().toList();
        repositories = repositories.stream().sorted().toList();
        credentials = credentials.stream().sorted().toList();
    }
}
