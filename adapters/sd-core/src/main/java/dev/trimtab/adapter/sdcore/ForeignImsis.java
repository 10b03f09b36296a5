package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.objects.ConfigNode;
import dev.trimtab.adapter.kit.objects.ObjectKey;
import dev.trimtab.adapter.kit.objects.WantedObject;
import java.net.URI;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Leaves the cards of other mobile networks out of their groups, at a core that refuses them. The newest webconsole would refuse the whole
 * group or slice for one such card; an older one gets them all. Thread-safe. Source: ADR 151.
 */
final class ForeignImsis {
    private static final String REFUSAL = "does not belong to PLMN";
    private static final String REASON =
            "The core refuses this SIM card, because its IMSI does not begin with the site's MCC and MNC."
                    + " It has no service. Correct the IMSI, or the site's mobile network.";

    private final CoreObjects objects;
    private final Writer writer;
    /** The IMSIs that are left out of each device group. */
    private final Map<ObjectKey, Set<String>> leftOut = new ConcurrentHashMap<>();

    /** Writes an object that the core has. */
    @FunctionalInterface
    interface Writer {
        void write(ObjectKey key, ObjectNode body) throws BackendException;
    }

    ForeignImsis(CoreObjects objects, Writer writer) {
        this.objects = objects;
        this.writer = writer;
    }

    /** The core has taken a group with all its members, or has deleted it. */
    void forget(ObjectKey group) {
        leftOut.remove(group);
    }

    /** Writes a refused group without the members that its slice does not take. Returns false if it has none. */
    boolean mendGroup(ObjectKey group, ObjectNode body) throws BackendException {
        Collection<JsonNode> slices =
                objects.all(group.endpoint(), Kinds.NETWORK_SLICE, Map.of()).values();
        return leaveOut(group, body, foreign(group, body, slices));
    }

    /** Takes the members out of its groups for which a slice was refused. Returns false if that was not the reason. */
    boolean mendSlice(WantedObject slice, BackendRefusedException refusal) throws BackendException {
        boolean isMended = false;
        for (String name : refusal.reason().contains(REFUSAL) ? Bodies.groups(slice.body()) : List.<String>of()) {
            var group = new ObjectKey(Kinds.DEVICE_GROUP, slice.key().endpoint(), name);
            if (objects.read(group).orElse(null) instanceof ObjectNode held) {
                isMended |= leaveOut(group, held, foreign(group, held, List.of(slice.body())));
            }
        }
        return isMended;
    }

    private boolean leaveOut(ObjectKey group, ObjectNode body, Set<String> imsis) throws BackendException {
        if (imsis.isEmpty()) {
            return false;
        }
        ObjectNode rest = body.deepCopy();
        rest.withArrayProperty("imsis").removeIf(imsi -> imsis.contains(imsi.asText()));
        writer.write(group, rest);
        leftOut.put(group, imsis);
        return true;
    }

    private static Set<String> foreign(ObjectKey group, JsonNode body, Collection<JsonNode> slices) {
        List<String> networks = slices.stream()
                .filter(slice -> Bodies.groups(slice).contains(group.name()))
                .map(Bodies::plmn)
                .toList();
        Set<String> imsis = Bodies.imsis(body);
        imsis.removeIf(imsi -> networks.stream().allMatch(imsi::startsWith));
        return imsis;
    }

    /** Adds the members that were left out to the groups that a core has answered, so that they are no drift. */
    void complete(URI core, Map<ObjectKey, JsonNode> held) {
        Map<String, JsonNode> groups = objects.accepted(core, Kinds.DEVICE_GROUP);
        Collection<JsonNode> slices =
                objects.accepted(core, Kinds.NETWORK_SLICE).values();
        held.forEach((key, body) -> {
            JsonNode accepted = key.kind().equals(Kinds.DEVICE_GROUP) ? groups.get(key.name()) : null;
            if (accepted != null && body instanceof ObjectNode group) {
                Set<String> members = Bodies.imsis(group);
                Set<String> missing = Set.copyOf(Sets.difference(foreign(key, accepted, slices), members));
                leftOut.put(key, missing);
                if (members.addAll(missing)) {
                    new TreeSet<>(members).forEach(group.putArray("imsis")::add);
                }
            }
        });
    }

    /** The IMSIs that a core does not have in their groups. */
    Set<String> at(URI core) {
        return Maps.filterKeys(leftOut, group -> group.endpoint().equals(core)).values().stream()
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    List<Remark> remarks(List<WantedObject> accepted, ConfigNode configuration) {
        return accepted.stream()
                .filter(group -> !leftOut.getOrDefault(group.key(), Set.of()).isEmpty())
                .flatMap(group -> Origins.cards(configuration, group, leftOut.getOrDefault(group.key(), Set.of())))
                .map(card -> new Remark(card, Remark.Status.NOT_SENT, REASON))
                .toList();
    }
}
