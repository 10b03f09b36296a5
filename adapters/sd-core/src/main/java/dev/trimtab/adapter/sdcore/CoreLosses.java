package dev.trimtab.adapter.sdcore;

import dev.trimtab.adapter.kit.Configuration;
import dev.trimtab.adapter.kit.DestructiveEffect;
import dev.trimtab.adapter.kit.EffectAnalyzer;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Words what the cores lose when a site or the keys of a SIM card are deleted, or a pool gets another subnet. The kit names the keys that a
 * core loses in any other way. Source: ADR 239.
 */
final class CoreLosses implements EffectAnalyzer {
    @Override
    public List<DestructiveEffect> effects(TargetId target, Configuration before, Configuration after, boolean isUndo) {
        Map<Path, ConfigNode> staying = sites(after).collect(Collectors.toMap(ConfigNode::path, site -> site));
        return sites(before)
                .flatMap(site -> {
                    ConfigNode next = staying.get(site.path());
                    return next == null
                            ? effect(site).stream()
                            : Stream.concat(lostKeys(site, next), restarts(site, next));
                })
                .toList();
    }

    /** The cards whose IMSI has no keys at the core afterwards, such as a retired one. */
    private static Stream<DestructiveEffect> lostKeys(ConfigNode site, ConfigNode next) {
        if (site.subtree("sim-card").equals(next.subtree("sim-card"))) {
            return Stream.empty();
        }
        Set<String> kept = next.list("sim-card", "sim-id").stream()
                .filter(SimCards::hasKeysAtCore)
                .flatMap(card -> card.optionalText("imsi").stream())
                .collect(Collectors.toSet());
        return SiteStates.cores(site).stream()
                .limit(1)
                .flatMap(core -> site.list("sim-card", "sim-id").stream()
                        .filter(card -> SimCards.hasKeysAtCore(card)
                                && card.optionalText("imsi")
                                        .filter(imsi -> !kept.contains(imsi))
                                        .isPresent())
                        .map(card -> new DestructiveEffect(
                                core.toString(),
                                DestructiveEffect.Kind.DELETE,
                                card.path(),
                                "deletes the keys of the SIM card " + card.key("sim-id")
                                        + " from the core, with its sequence numbers")));
    }

    /** The groups that stay at a core, and get another subnet there. */
    private static Stream<DestructiveEffect> restarts(ConfigNode site, ConfigNode next) {
        Map<Pool, String> before = subnets(site);
        return subnets(next).entrySet().stream()
                .filter(pool ->
                        !before.getOrDefault(pool.getKey(), pool.getValue()).equals(pool.getValue()))
                .map(Map.Entry::getKey)
                .map(
                        pool -> new DestructiveEffect(
                                pool.core().toString(),
                                DestructiveEffect.Kind.INTERRUPT,
                                pool.group().child("ip-domain"),
                                "gives the device group " + pool.name()
                                        + " another subnet, which restarts all address pools of the core, so that two devices can get one address"));
    }

    private record Pool(URI core, Path group, String name) {}

    private static Map<Pool, String> subnets(ConfigNode site) {
        Map<Pool, String> subnets = new LinkedHashMap<>();
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            try {
                for (URI core : SdCoreTranslation.coreOf(site, slice).stream().toList()) {
                    for (ConfigNode group : SdCoreTranslation.groups(site, slice)) {
                        subnets.put(
                                new Pool(core, group.path(), group.key("device-group-id")),
                                site.entry("ip-domain", "ip-domain-id", group, "ip-domain")
                                        .text("subnet"));
                    }
                }
            } catch (UntranslatableException _) {
                // No core gets this slice.
            }
        }
        return subnets;
    }

    private static Stream<ConfigNode> sites(Configuration configuration) {
        return ConfigNode.root(configuration.json()).list("onf-site:site", "site-id").stream();
    }

    private static Optional<DestructiveEffect> effect(ConfigNode site) {
        long keys = site.list("sim-card", "sim-id").stream()
                .filter(SimCards::hasKeysAtCore)
                .count();
        int devices = served(site).size();
        List<String> losses = new ArrayList<>();
        if (devices > 0) {
            losses.add("ends the service of " + devices + (devices == 1 ? " device" : " devices"));
        }
        if (keys > 0) {
            losses.add("deletes the keys of " + keys + (keys == 1 ? " SIM card" : " SIM cards") + " from the core");
        }
        return SiteStates.cores(site).stream()
                .findFirst()
                .filter(_ -> !losses.isEmpty())
                .map(core -> new DestructiveEffect(
                        core.toString(),
                        DestructiveEffect.Kind.DELETE,
                        site.path(),
                        "deletes the site " + site.key("site-id") + ", which " + String.join(", and ", losses)));
    }

    private static Set<String> served(ConfigNode site) {
        Set<String> imsis = new HashSet<>();
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            try {
                for (ConfigNode group : SdCoreTranslation.coreOf(site, slice).isPresent()
                        ? SdCoreTranslation.groups(site, slice)
                        : List.<ConfigNode>of()) {
                    imsis.addAll(DeviceGroups.imsis(site, group));
                }
            } catch (UntranslatableException _) {
                // No core has got this slice.
            }
        }
        return imsis;
    }
}
