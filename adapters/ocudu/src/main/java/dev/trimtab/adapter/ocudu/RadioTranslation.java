package dev.trimtab.adapter.ocudu;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.Omissions;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Gives every base station of a site the shares of the site's 5G slices. */
final class RadioTranslation implements Translation {
    private static final String ENDPOINT = "trimtab-slicing:control-endpoint";
    private static final Map<String, String> SHARES = new TreeMap<>(
            Map.of("rrm-min", Policies.MIN, "rrm-max", Policies.MAX, "rrm-dedicated", Policies.DEDICATED));

    @Override
    public List<ConfigNode> parts(ConfigNode configuration) {
        return configuration.list("onf-site:site", "site-id");
    }

    @Override
    public void translate(ConfigNode configuration, ConfigNode site, Wanted wanted) throws UntranslatableException {
        Set<URI> stations = new TreeSet<>();
        boolean missesCells = false;
        for (ConfigNode cell : site.list("small-cell", "small-cell-id")) {
            if (cell.isOn("enable") && cell.has(ENDPOINT)) {
                stations.add(cell.address(ENDPOINT));
            } else {
                missesCells |= cell.isOn("enable");
            }
        }
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            ConfigNode xapp = slice.container("xapp");
            ObjectNode shares = shares(xapp);
            if (shares.isEmpty()) {
                continue;
            }
            if (slice.optionalText("connectivity-service").equals(Optional.of("4g"))) {
                xapp.notSent("Only 5G base stations take shares, and the slice is 4G.");
            } else if (stations.isEmpty()) {
                xapp.notSent("No enabled cell of the site has a control-endpoint.");
            } else {
                if (missesCells) {
                    xapp.notSent("Enabled cells of the site without a control-endpoint do not get the shares.");
                }
                String name = name(site, slice);
                ObjectNode policy = Policies.of(name).setAll(shares);
                stations.forEach(station -> wanted.add(
                        new WantedObject(new ObjectKey(Policies.KIND, station, name), station, slice.path(), policy)));
            }
        }
    }

    /** 0 is the model's default for "not set". As a maximum it would starve the slice. */
    private static ObjectNode shares(ConfigNode xapp) {
        ObjectNode shares = JsonNodeFactory.instance.objectNode();
        SHARES.forEach((leaf, member) -> {
            int share = xapp.number(leaf, 0);
            if (share > 0) {
                shares.put(member, share);
            }
        });
        return shares;
    }

    private static String name(ConfigNode site, ConfigNode slice) throws UntranslatableException {
        ConfigNode imsi = site.container("imsi-definition");
        return Policies.name(imsi.text("mcc") + imsi.text("mnc"), slice.hexadecimal("sst"), slice.hexadecimal("sd"));
    }

    @Override
    public Omissions omissions() {
        return new Omissions().leavingTheRest();
    }
}
