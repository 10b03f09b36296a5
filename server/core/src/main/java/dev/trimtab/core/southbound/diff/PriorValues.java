package dev.trimtab.core.southbound.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.common.collect.Maps;
import dev.trimtab.core.claim.Claim;
import dev.trimtab.core.claim.Claims;
import dev.trimtab.core.claim.NodeKey;
import dev.trimtab.core.southbound.backend.BackendRefusedException;
import dev.trimtab.core.southbound.backend.BackendUnavailableException;
import dev.trimtab.core.store.BackendId;
import dev.trimtab.core.store.Codec;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.Table;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeWithValue;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * What a shared device had already when a service came to want the same. Somebody else has configured it, so it stays when the service's
 * claim goes. Secrets are not noted. Not thread-safe; calls block. Source: ADR 112.
 */
public final class PriorValues {
    /** Beyond this many places, the device is asked once for all of them. */
    private static final int READS_MAX = 20;

    private static final Codec<Map<NodeKey, String>> CODEC = Codec.json(PriorValues::encode, (_, json) -> decode(json));

    private final Table<Map<NodeKey, String>> table;
    private final String id;

    public PriorValues(RecordStore store, BackendId backend) {
        this.table = new Table<>(store, "services/prior/", CODEC);
        this.id = backend.toString();
    }

    private static JsonNode encode(Map<NodeKey, String> values) {
        ArrayNode json = JsonNodeFactory.instance.arrayNode();
        new TreeMap<>(values)
                .forEach((node, value) ->
                        json.addArray().add(node.parent()).add(node.name()).add(value));
        return json;
    }

    private static Map<NodeKey, String> decode(JsonNode json) {
        return json.valueStream()
                .collect(Collectors.toMap(
                        one -> new NodeKey(one.path(0).asText(), one.path(1).asText()),
                        one -> one.path(2).asText()));
    }

    /**
     * What a change is planned with.
     *
     * @param sent every configuration of which the device may have something
     * @param isFirst whether the device has confirmed none. It may then have the output of an earlier server, as after a recovery.
     */
    public record Basis(PriorValues prior, List<TargetSnapshot> sent, boolean isFirst, Claims claims) {}

    /** Notes what the device has of the claims that it is about to get, and returns the noted nodes that are claimed no more. */
    static Set<NodeKey> update(Basis basis, TargetSnapshot intended, List<Path> places, DeviceReads device)
            throws BackendRefusedException, BackendUnavailableException {
        Map<NodeKey, String> before = basis.prior.table.get(basis.prior.id).orElse(Map.of());
        Map<NodeKey, String> values = new HashMap<>();
        if (!basis.isFirst) {
            values.putAll(
                    Maps.filterEntries(before, one -> stillCounts(one.getKey(), one.getValue(), basis, intended)));
            for (List<NodeKey> nodes : newClaims(basis, intended, places)) {
                nodes.forEach(values::remove);
                values.putAll(onDevice(nodes, intended, device));
            }
        }
        if (!values.equals(before)) {
            basis.prior.store(values);
        }
        return values.keySet().stream()
                .filter(node -> basis.claims.winner(node) == null)
                .collect(Collectors.toSet());
    }

    /** No longer once it is overwritten, is a person's, or has been given back. */
    private static boolean stillCounts(NodeKey node, String value, Basis basis, TargetSnapshot intended) {
        return (basis.claims.winner(node) != null || valueIn(intended, node).isEmpty())
                && basis.sent.stream().anyMatch(sent -> valueIn(sent, node).equals(Optional.of(value)));
    }

    /** In groups, each of which takes one question. */
    private static List<List<NodeKey>> newClaims(Basis basis, TargetSnapshot intended, List<Path> places) {
        List<List<NodeKey>> groups = places.stream()
                .map(place -> basis.claims
                        .within(place)
                        .map(Claim::node)
                        .distinct()
                        .filter(node -> basis.sent.stream()
                                        .allMatch(sent -> valueIn(sent, node).isEmpty())
                                && basis.claims.isOfServicesAlone(node)
                                && valueIn(intended, node).isPresent())
                        .toList())
                .filter(nodes -> !nodes.isEmpty())
                .toList();
        return groups.size() > READS_MAX
                ? List.of(groups.stream().flatMap(List::stream).toList())
                : groups;
    }

    /** Nothing if the device does not tell. A default that it reports is nobody's. */
    private static Map<NodeKey, String> onDevice(List<NodeKey> nodes, TargetSnapshot intended, DeviceReads device)
            throws BackendUnavailableException {
        LoadedModel model = intended.model();
        NormalizedNode present;
        try {
            present = device.around(nodes.stream().map(NodeKey::path).toList(), intended)
                    .root();
        } catch (BackendRefusedException _) {
            return Map.of();
        }
        Map<NodeKey, String> found = new HashMap<>();
        for (NodeKey node : nodes) {
            Instance at = PathResolver.logged(model, node.path());
            boolean mayBeState = at.isEntry() && !device.areExact() && ForeignConfig.mayBeState(at.schema());
            NormalizedNodes.findNode(present, at.id())
                    .filter(theirs -> !mayBeState && !at.schema().isSecret() && !Nodes.isDefault(at.schema(), theirs))
                    .flatMap(theirs -> value(at, theirs, node))
                    .filter(value -> valueIn(intended, node).equals(Optional.of(value)))
                    .ifPresent(value -> found.put(node, value));
        }
        return found;
    }

    private static Optional<String> valueIn(TargetSnapshot snapshot, NodeKey node) {
        return Nodes.at(snapshot, node.path()).stream()
                .findFirst()
                .flatMap(match -> value(match.instance(), match.node(), node));
    }

    /** The empty text for what is no leaf. */
    private static Optional<String> value(Instance at, NormalizedNode found, NodeKey node) {
        if (found instanceof LeafSetNode<?> list) {
            return node.value().filter(wanted -> has(list, at.schema(), wanted)).map(_ -> "");
        }
        return Optional.of(
                at.schema().kind() == SchemaNode.Kind.LEAF ? at.schema().type().canonical(found.body()) : "");
    }

    /** A lookup is enough, except in a union whose members have the same texts. */
    private static boolean has(LeafSetNode<?> list, SchemaNode schema, String wanted) {
        return (schema.type().takes(wanted)
                        && list.childByArg(new NodeWithValue<>(
                                        schema.qname(), schema.type().parse(wanted)))
                                != null)
                || list.body().stream()
                        .anyMatch(one -> schema.type().canonical(one.body()).equals(wanted));
    }

    private void store(Map<NodeKey, String> values) throws BackendRefusedException, BackendUnavailableException {
        try {
            table.update(id, _ -> Optional.of(values).filter(all -> !all.isEmpty()));
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Unavailable || e.failure() instanceof Failure.OutcomeUnknown) {
                throw BackendUnavailableException.unfinished(e.failure().message());
            }
            throw new BackendRefusedException("the device already has " + values.size()
                    + " of the values that services want, and that cannot be noted ("
                    + e.failure().message() + "). Undo the change, and import the device first");
        }
    }
}
