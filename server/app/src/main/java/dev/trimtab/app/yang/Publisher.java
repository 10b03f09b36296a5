package dev.trimtab.app.yang;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * How Capabilities show the devices of a profile, and where their YANG is published.
 *
 * @param marker matches the name of a module that only such devices announce
 * @param project the repository at GitHub
 * @param releases matches the folder of each release in the default branch; empty if the releases are tags
 */
record Publisher(String profile, String marker, String project, String releases) {
    /** The first that fits counts. */
    static final List<Publisher> ALL = List.of(
            new Publisher("ios-xe", "Cisco-IOS-XE-.*", "YangModels/yang", "vendor/cisco/xe/[^/]+"),
            new Publisher("ios-xr", "Cisco-IOS-XR-.*", "YangModels/yang", "vendor/cisco/xr/[^/]+"),
            new Publisher("sr-linux", "srl_nokia-.*", "nokia/srlinux-yang-models", ""),
            new Publisher("eos", "arista-.*", "aristanetworks/yang", "EOS-[^/]+"),
            new Publisher("junos", "(junos|jnx)-.*", "Juniper/yang", "\\d+\\.\\d+/[^/]+"),
            new Publisher("sonic", "sonic-.*", "sonic-net/sonic-mgmt-common", "models/yang"),
            new Publisher("holo", "holo-.*", "holo-routing/holo", "holo-yang/modules"),
            new Publisher("standard", "openconfig-.*", "openconfig/public", ""));

    static Optional<Publisher> of(Collection<String> modules) {
        return ALL.stream()
                .filter(one -> modules.stream().anyMatch(module -> module.matches(one.marker)))
                .findFirst();
    }

    String url() {
        return "https://github.com/" + project;
    }

    /** A mirror has the project's owner and name at the end of its URL. */
    boolean isAt(String repository) {
        return YangRepositories.plain(repository).endsWith("/" + project);
    }
}
