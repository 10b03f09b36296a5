package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Strings;
import com.google.common.base.Suppliers;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.objects.ChangeSource;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Compares the first write of slices and groups with what another program, such as ROC's adapter, has left under their names at a core.
 * Source: ADR 242.
 */
final class Takeover {
    /** What the core has of the objects that the change takes over. */
    private final Map<ObjectKey, JsonNode> held = new HashMap<>();

    /** The objects whose names are in use for other subscribers. They may be another enterprise's, so nothing of them is shown. */
    private final Set<ObjectKey> inUse = new HashSet<>();

    /** The groups that were read, and that no target has: those under the change's names, and those of the slices under its names. */
    private final Map<ObjectKey, JsonNode> groups = new HashMap<>();

    private final List<WantedObject> puts;
    private final ChangeSource source;

    /** Asks the core only for the slices and groups that it has not accepted from Trimtab before. */
    Takeover(CoreObjects objects, List<WantedObject> puts, ChangeSource source) throws BackendException {
        this.puts = puts;
        this.source = source;
        Supplier<Set<String>> cards = Suppliers.memoize(() -> SimCards.imsis(source.configuration()));
        for (WantedObject object : puts) {
            ObjectKey key = object.key();
            JsonNode was = isSliceOrGroup(key) && objects.isNew(source.target(), key)
                    ? objects.read(key).orElse(null)
                    : null;
            if (was != null) {
                Set<String> imsis = isSlice(key) ? members(objects, key.endpoint(), was) : Bodies.imsis(was);
                if (!isSlice(key)) {
                    groups.put(key, was);
                }
                if (imsis.isEmpty() || !Collections.disjoint(imsis, cards.get())) {
                    held.put(key, was);
                } else {
                    inUse.add(key);
                }
            }
        }
    }

    /** Reads the groups of a slice, and returns their IMSIs. */
    private Set<String> members(CoreObjects objects, URI core, JsonNode slice) throws BackendException {
        Set<String> imsis = new HashSet<>();
        for (String name : Bodies.groups(slice)) {
            var key = new ObjectKey(Kinds.DEVICE_GROUP, core, name);
            JsonNode group = SdCoreTranslation.isName(name) ? objects.read(key).orElse(null) : null;
            if (group != null) {
                imsis.addAll(Bodies.imsis(group));
                if (objects.isNew(source.target(), key)) {
                    groups.put(key, group);
                }
            }
        }
        return imsis;
    }

    /** Returns the groups in which the core may still serve cards of the configuration, as the core has them. */
    Map<ObjectKey, JsonNode> groups() {
        return groups;
    }

    static boolean isSliceOrGroup(ObjectKey key) {
        return isSlice(key) || key.kind().equals(Kinds.DEVICE_GROUP);
    }

    /** Returns the lines of the preview for an object; empty unless the change takes it over. */
    Optional<String> preview(WantedObject object) {
        return Optional.ofNullable(held.get(object.key())).map(was -> {
            Map<String, String> before = facts(object.key(), was, object.body());
            Map<String, String> after = facts(object.key(), object.body(), object.body());
            String lines = Sets.union(before.keySet(), after.keySet()).stream()
                    .filter(fact -> !before.getOrDefault(fact, "").equals(after.get(fact)))
                    .map(fact -> "  " + fact + ": " + before.getOrDefault(fact, "none") + " -> "
                            + after.getOrDefault(fact, "none") + "\n")
                    .collect(Collectors.joining());
            return "take over " + object.key() + (lines.isEmpty() ? ", which stays as it is\n" : "\n" + lines);
        });
    }

    /** Returns each difference that takes service away from devices, with what to set. */
    List<String> losses() {
        Set<String> intended = held.isEmpty() ? new HashSet<>() : SimCards.barred(source.configuration());
        puts.forEach(put -> intended.addAll(Bodies.imsis(put.body())));
        List<String> losses = new ArrayList<>();
        for (WantedObject object : puts) {
            JsonNode was = held.get(object.key());
            if (inUse.contains(object.key())) {
                losses.add(object.origin() + ": this name is in use at the core by a "
                        + object.key().kind().name()
                        + " that has none of your SIM cards. Choose another name, or add its cards");
            } else if (was != null) {
                (isSlice(object.key()) ? ofSlice(was, object.body()) : ofGroup(was, intended))
                        .forEach(loss -> losses.add(object.origin() + ": " + loss));
            }
        }
        return losses;
    }

    private static List<String> ofSlice(JsonNode was, JsonNode slice) {
        List<String> losses = new ArrayList<>();
        if (!snssai(was).equals(snssai(slice))) {
            losses.add("the core has this slice with " + snssai(was) + ", and its devices would be turned away with "
                    + snssai(slice) + ". The model's numbers are hexadecimal, so set " + Bodies.snssai(was));
        }
        if (!Bodies.plmn(was).isEmpty() && !Bodies.plmn(was).equals(Bodies.plmn(slice))) {
            losses.add("the core has this slice in the mobile network " + Bodies.plmn(was)
                    + ". Set that mcc and mnc in the site's imsi-definition");
        }
        Set<String> areas = Sets.difference(areas(was), areas(slice));
        if (!areas.isEmpty()) {
            losses.add(
                    "the slice would leave some tracking areas. Give the site an enabled small-cell with each tac of "
                            + areas);
        }
        Set<String> groups = Sets.difference(new TreeSet<>(Bodies.groups(was)), Set.copyOf(Bodies.groups(slice)));
        if (!groups.isEmpty()) {
            losses.add("the slice would lose the groups " + groups + ". Enable them in the slice's device-group");
        }
        if (!SharedInventory.upfName(was).isEmpty()
                && SharedInventory.upfName(slice).isEmpty()) {
            losses.add("the slice would lose its user plane " + SharedInventory.upfName(was) + ". Set the slice's upf");
        }
        List<String> denials = missing(slice, was, "deny");
        if (!denials.isEmpty() && Bodies.rules(was).stream().anyMatch(rule -> does(rule, "permit"))) {
            losses.add("the slice would deny traffic with the new rules " + denials
                    + ". Set its default-behavior and its filters as the core has them");
        }
        List<String> permissions = missing(was, slice, "permit");
        if (!permissions.isEmpty() && does(Bodies.rules(slice).getLast(), "deny")) {
            losses.add("the slice would lose the rules " + permissions
                    + ", which allow traffic. Give it a default-behavior or filters that allow the same");
        }
        return losses;
    }

    /**
     * Names no IMSI, because the group at the core may have cards of another enterprise too.
     *
     * @param intended the IMSIs that the change serves, and those that the configuration bars
     */
    private static List<String> ofGroup(JsonNode was, Set<String> intended) {
        int lost = Sets.difference(Bodies.imsis(was), intended).size();
        return lost == 0
                ? List.of()
                : List.of(lost
                        + " of the IMSIs that the core has in this group would lose their service. Read the group at the core,"
                        + " and add an enabled device with each of its SIM cards, or remove those IMSIs there");
    }

    /** Returns what devices get of an object, by names for people. A group is compared for the DNN of {@code wanted}. */
    private static Map<String, String> facts(ObjectKey key, JsonNode body, JsonNode wanted) {
        Map<String, String> facts = new LinkedHashMap<>();
        if (isSlice(key)) {
            facts.put("slice", snssai(body));
            facts.put("groups", Bodies.groups(body).toString());
            facts.put("cells", new TreeSet<>(body.at("/site-info/gNodeBs").findValuesAsText("name")).toString());
            facts.put("tracking areas", areas(body).toString());
            facts.put(
                    "user plane",
                    SharedInventory.upfName(body) + ":"
                            + body.at("/site-info/upf/upf-port").asText());
            Bodies.rules(body).forEach(rule -> facts.put("rule " + name(rule), SessionSettings.ofRule(rule)));
            return facts;
        }
        facts.put("IMSIs", Integer.toString(Bodies.imsis(body).size()));
        String dnn = Bodies.network(wanted, "dnn").asText();
        Bodies.networks(body).stream()
                .filter(network -> Bodies.dnn(network).equals(dnn))
                .findFirst()
                .ifPresent(network -> {
                    JsonNode quality = network.path("ue-dnn-qos");
                    facts.put("pool of " + dnn, Bodies.pool(network));
                    facts.put(
                            "rates",
                            "uplink " + quality.path("dnn-mbr-uplink").asText() + ", downlink "
                                    + quality.path("dnn-mbr-downlink").asText());
                    facts.put("class", TrafficClasses.words(quality.path("traffic-class")));
                });
        return facts;
    }

    /** Writes a slice's numbers as the core reads them. */
    private static String snssai(JsonNode slice) {
        String sd = slice.at("/slice-id/sd").asText().toLowerCase(Locale.ROOT);
        return "SST " + slice.at("/slice-id/sst").asInt() + " and SD " + Strings.padStart(sd, 6, '0');
    }

    /** Returns the tracking areas in hexadecimal, as the model has them. */
    private static Set<String> areas(JsonNode slice) {
        return slice.at("/site-info/gNodeBs")
                .valueStream()
                .map(cell -> Integer.toHexString(cell.path("tac").asInt()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the names of the rules with an action that only the first slice has. The pieces of a split rule begin with its name. */
    private static List<String> missing(JsonNode slice, JsonNode other, String action) {
        return Bodies.rules(slice).stream()
                .filter(rule -> does(rule, action)
                        && Bodies.rules(other).stream()
                                .noneMatch(twin -> does(twin, action)
                                        && (Rules.words(twin).equals(Rules.words(rule))
                                                || name(twin).startsWith(name(rule))
                                                || name(rule).startsWith(name(twin)))))
                .map(Takeover::name)
                .toList();
    }

    private static String name(JsonNode rule) {
        return rule.path(Rules.NAME).asText();
    }

    private static boolean does(JsonNode rule, String action) {
        return rule.path("action").asText().equals(action);
    }

    private static boolean isSlice(ObjectKey key) {
        return key.kind().equals(Kinds.NETWORK_SLICE);
    }
}
