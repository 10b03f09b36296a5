package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.engine.type.IpPrefix;
import dev.trimtab.model.Path;
import java.util.List;
import java.util.Optional;

/** Says where a user plane gives out addresses itself. Its pool then replaces the subnet of every group that it carries. */
final class OwnPools {
    private OwnPools() {}

    static void tell(ConfigNode site, ConfigNode slice, List<ConfigNode> groups) throws UntranslatableException {
        Optional<String> pool = pool(site, slice);
        if (pool.isEmpty()) {
            return;
        }
        for (ConfigNode group : groups) {
            ConfigNode domain = site.entry("ip-domain", "ip-domain-id", group, "ip-domain");
            if (!contains(domain.text("subnet"), pool.get())) {
                domain.differs("subnet", pool.get(), "The user plane gives out addresses from a pool of its own.");
            }
        }
    }

    /** Whether the user plane of the slice at this path gives out the addresses. */
    static boolean isUsedBy(ConfigNode configuration, Path slice) {
        try {
            for (ConfigNode site : Origins.site(configuration, slice).stream().toList()) {
                for (ConfigNode node : site.list("slice", "slice-id")) {
                    if (node.path().equals(slice)) {
                        return pool(site, node).isPresent();
                    }
                }
            }
        } catch (UntranslatableException _) {
            // The translation of the slice refuses it.
        }
        return false;
    }

    private static Optional<String> pool(ConfigNode site, ConfigNode slice) throws UntranslatableException {
        if (!slice.has("upf")) {
            return Optional.empty();
        }
        ConfigNode own = slice.container("trimtab-aether:own-addresses");
        if (own.has("ue-pool")
                && slice.container(SdCoreTranslation.ISOLATED)
                        .optionalText("deployment")
                        .equals(slice.optionalText("upf"))) {
            return own.optionalText("ue-pool");
        }
        return site.entry("upf", "upf-id", slice, "upf").optionalText("trimtab-aether:ue-pool");
    }

    /** @param inner an address or a prefix */
    static boolean contains(String subnet, String inner) {
        IpPrefix whole = IpPrefix.parse(subnet);
        IpPrefix part = IpPrefix.parse(inner);
        return whole != null && part != null && whole.contains(part);
    }
}
