package dev.trimtab.adapter.netbox;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.engine.type.IpPrefix;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the blocks of an imported site. */
final class Blocks {
    /** How many leading bits the prefixes of a made block share at least. */
    private static final int SHARED_IPV4 = 8;

    private static final int SHARED_IPV6 = 32;

    private Blocks() {}

    static boolean isContainer(JsonNode prefix) {
        return prefix.at("/status/value").asText().equals("container");
    }

    /** Gives a site a block for each family of these prefixes, unless it has one. */
    static void addMissing(Entry root, Entry site, List<JsonNode> prefixes) {
        for (String leaf : AddressItems.BLOCKS) {
            List<JsonNode> family = prefixes.stream()
                    .filter(prefix -> Kind.PREFIX.localName(prefix).contains(":") != leaf.equals("block"))
                    .toList();
            if (!site.json().has(leaf) && !family.isEmpty()) {
                Set<String> ofOthers = root.list(NetBoxTranslation.SITES)
                        .filter(other -> !other.text("organisation").equals(site.text("organisation")))
                        .map(other -> other.text(leaf))
                        .collect(Collectors.toSet());
                site.json().put(leaf, block(family, ofOthers).toString());
            }
        }
    }

    private static IpPrefix range(JsonNode prefix) {
        return UsedAddresses.range(Kind.PREFIX.localName(prefix));
    }

    /** The container that has most prefixes in it. Without one, the smallest range around the most prefixes that begin alike. */
    private static IpPrefix block(List<JsonNode> prefixes, Set<String> ofOthers) {
        List<IpPrefix> all = prefixes.stream().map(Blocks::range).toList();
        Comparator<IpPrefix> bySubnets = Comparator.comparingLong(
                range -> all.stream().filter(range::contains).count());
        Optional<IpPrefix> container =
                prefixes.stream().filter(Blocks::isContainer).map(Blocks::range).max(bySubnets);
        if (container.isPresent()) {
            return container.get();
        }
        IpPrefix widest = all.stream()
                .map(range -> range.withLength(
                        Math.min(range.bits() == Integer.SIZE ? SHARED_IPV4 : SHARED_IPV6, range.length())))
                .max(bySubnets)
                .orElseThrow();
        List<IpPrefix> inside = all.stream().filter(widest::contains).toList();
        IpPrefix block = inside.getFirst();
        // NetBox has each prefix once, so a made block cannot be that of another organisation.
        while (!inside.stream().allMatch(block::contains)
                || (block.length() > 0 && !inside.contains(block) && ofOthers.contains(block.toString()))) {
            block = block.withLength(block.length() - 1);
        }
        return block;
    }
}
