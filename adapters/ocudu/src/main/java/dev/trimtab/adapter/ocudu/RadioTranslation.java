package dev.trimtab.adapter.ocudu;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.objects.Combination;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.Omissions;
import dev.trimtab.adapter.kit.objects.ProxyLeaves;
import dev.trimtab.adapter.kit.objects.Translation;
import dev.trimtab.adapter.kit.objects.UntranslatableException;
import dev.trimtab.adapter.kit.objects.Wanted;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Gives every base station of a site the shares of the site's 5G slices, and says which of its cells are on. */
final class RadioTranslation implements Translation {
    private static final String ENDPOINT = "trimtab-slicing:control-endpoint";
    private static final String IDENTITY = "trimtab-slicing:cell-identity";

    @Override
    public boolean isAllOrNothing() {
        return true;
    }

    @Override
    public List<ConfigNode> parts(ConfigNode configuration) {
        return configuration.list("onf-site:site", "site-id");
    }

    @Override
    public void translate(ConfigNode configuration, ConfigNode site, Wanted wanted) throws UntranslatableException {
        Set<URI> stations = new TreeSet<>();
        boolean missesCells = false;
        for (ConfigNode cell : site.list("small-cell", "small-cell-id")) {
            addSwitch(site, cell, wanted);
            if (cell.isOn("enable") && cell.has(ENDPOINT)) {
                stations.add(ProxyLeaves.AETHER_SITE.route(site, cell.address(ENDPOINT)));
            } else {
                missesCells |= cell.isOn("enable");
            }
        }
        for (ConfigNode slice : site.list("slice", "slice-id")) {
            ConfigNode xapp = slice.container("xapp");
            if (xapp.number("rrm-dedicated", 0) > 0) {
                xapp.notSent(
                        "rrm-dedicated",
                        "OCUDU's remote control cannot set a dedicated share. Reserve it with rrm-min.");
            }
            int min = xapp.number("rrm-min", 0);
            int max = xapp.number("rrm-max", 0);
            if (min == 0 && max == 0) { // the model's default for "not set"; as a maximum it would starve the slice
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
                if (max > 0 && min > max) {
                    xapp.differs(
                            "rrm-min",
                            "the shares that it had before",
                            "A base station skips a minimum above the maximum.");
                }
                ObjectNode policy = Policies.of(name, min, max == 0 ? Policies.WHOLE : max);
                stations.forEach(station -> wanted.add(
                        new WantedObject(new ObjectKey(Policies.KIND, station, name), station, slice.path(), policy)));
            }
        }
    }

    private static void addSwitch(ConfigNode site, ConfigNode cell, Wanted wanted) throws UntranslatableException {
        if (cell.has(ENDPOINT) && cell.has(IDENTITY)) {
            URI station = ProxyLeaves.AETHER_SITE.route(site, cell.address(ENDPOINT));
            wanted.add(Cells.of(
                    station, cell.path(), plmn(site), Long.parseLong(cell.text(IDENTITY), 16), cell.isOn("enable")));
        } else if (!cell.isOn("enable")) {
            cell.notSent(
                    "enable",
                    "The cell goes on transmitting. To switch it off, set its control-endpoint and its cell-identity.");
        }
    }

    /** Tells every owner of a base station that is overbooked already. {@link RadioClient#check} lets it get no worse. */
    @Override
    public void combine(Combination all) {
        all.objects(Policies.KIND).forEach((station, own) -> {
            int reserved = Policies.reserved(Stream.concat(
                    own.stream().map(WantedObject::body), all.ofOtherTargets(Policies.KIND, station).stream()));
            own.stream()
                    .filter(policy -> reserved > Policies.WHOLE
                            && policy.body().path(Policies.MIN).asInt() > 0)
                    .forEach(policy -> all.differs(
                            policy.origin().child("xapp").child("rrm-min"),
                            "no guarantee: " + reserved + " % are reserved",
                            "The minimum shares of all slices at a base station are more than it has."));
        });
    }

    private static String name(ConfigNode site, ConfigNode slice) throws UntranslatableException {
        return Policies.name(plmn(site), slice.hexadecimal("sst"), slice.hexadecimal("sd"));
    }

    private static String plmn(ConfigNode site) throws UntranslatableException {
        ConfigNode imsi = site.container("imsi-definition");
        return imsi.text("mcc") + imsi.text("mnc");
    }

    @Override
    public Omissions omissions() {
        return new Omissions().leavingTheRest();
    }
}
