package dev.trimtab.feature.sims;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ListMultimap;
import dev.trimtab.core.read.DataNode;
import java.util.Comparator;
import java.util.List;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/** Finds a person's devices without reading the others. A site is indexed again after its devices have changed. Thread-safe. */
final class DeviceOwners {
    /** The key is the identity of a site's list of devices, which other changes of the site leave as it is. */
    private final Cache<NormalizedNode, ListMultimap<String, String>> indexes =
            CacheBuilder.newBuilder().weakKeys().build();

    /** The identifiers of a person's devices, sorted. */
    List<String> devices(DataNode site, String owner) {
        NormalizedNode list = site.at("device").node();
        return list == null
                ? List.of()
                : indexes.asMap().computeIfAbsent(list, _ -> index(site)).get(owner);
    }

    private static ListMultimap<String, String> index(DataNode site) {
        var index = ImmutableListMultimap.<String, String>builder().orderValuesBy(Comparator.naturalOrder());
        for (DataNode device : site.entries("device")) {
            if (device.at("owner").exists()) {
                index.put(device.text("owner"), device.text("device-id"));
            }
        }
        return index.build();
    }
}
