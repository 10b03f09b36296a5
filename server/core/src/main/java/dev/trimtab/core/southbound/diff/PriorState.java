package dev.trimtab.core.southbound.diff;

import com.google.common.collect.Maps;
import dev.trimtab.core.claim.Claim;
import dev.trimtab.core.claim.Claims;
import dev.trimtab.core.claim.NodeKey;
import dev.trimtab.core.southbound.backend.BackendRefusedException;
import dev.trimtab.core.southbound.backend.BackendUnavailableException;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeWithValue;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Saves what a shared device has before services write over it, and restores that when their claims go. A write covers the node itself
 * and the other cases of its choices. Secrets are not saved. Not thread-safe; calls block. Source: ADR 112.
 */
final class PriorState {
    /** Beyond this many places, the device is asked once for all of them. */
    private static final int READS_MAX = 20;

    private final List<TargetSnapshot> sent;
    private final Claims claims;
    private final TargetSnapshot intended;
    private final LoadedModel model;
    private final DeviceReads device;
    private final Map<NodeKey, String> values = new LinkedHashMap<>();
    private final Map<NodeKey, String> released;

    /** Brings the stored values up to the change at some places. */
    PriorState(PriorValues.Basis basis, TargetSnapshot intended, List<Path> places, DeviceReads device)
            throws BackendRefusedException, BackendUnavailableException {
        this.sent = basis.sent();
        this.claims = basis.claims();
        this.intended = intended;
        this.model = intended.model();
        this.device = device;
        Map<NodeKey, String> stored = basis.prior().read();
        if (!basis.isFirst()) {
            values.putAll(Maps.filterKeys(stored, this::isStillNeeded));
            for (List<NodeKey> nodes : newClaims(places)) {
                save(nodes);
            }
        }
        if (!values.equals(stored)) {
            basis.prior().write(values);
        }
        this.released = new LinkedHashMap<>(Maps.filterKeys(values, node -> !isClaimed(node)));
    }

    /** The saved nodes that no claim covers any more. They must not be deleted. */
    Set<NodeKey> released() {
        return released.keySet();
    }

    /** Those of them that the device may have lost, with their saved values. */
    List<Match> restored() {
        return released.entrySet().stream()
                .filter(one -> !one.getValue().isEmpty())
                .flatMap(one -> decode(one.getKey(), one.getValue()).stream())
                .filter(saved -> !sent.stream()
                        .allMatch(one -> Nodes.at(one, saved.instance().path()).stream()
                                .anyMatch(ours -> ours.node().equals(saved.node()))))
                .toList();
    }

    /** Empty if it does not fit the model since a migration. */
    private Optional<Match> decode(NodeKey node, String json) {
        try {
            Instance at = PathResolver.resolve(model, node.path());
            return Optional.of(new Match(at, TreeEdits.decode(model, at, json)));
        } catch (FailureException _) {
            return Optional.empty();
        }
    }

    /** No longer once a person's value covers it, or the device has it back. */
    private boolean isStillNeeded(NodeKey node) {
        return (isClaimed(node) || !covers(intended, node)) && sent.stream().anyMatch(one -> covers(one, node));
    }

    private boolean isClaimed(NodeKey node) {
        return claims.within(node).findAny().isPresent()
                || otherCases(node)
                        .anyMatch(other -> claims.within(other).findAny().isPresent());
    }

    private boolean covers(TargetSnapshot configuration, NodeKey node) {
        return has(configuration, node)
                || otherCases(node)
                        .anyMatch(other -> !Nodes.at(configuration, other).isEmpty());
    }

    private Stream<Path> otherCases(NodeKey node) {
        try {
            return Nodes.otherCases(model, PathResolver.logged(model, node.path())).stream()
                    .map(Instance::path);
        } catch (FailureException _) {
            return Stream.empty();
        }
    }

    /** In groups, each of which takes one read. */
    private List<List<NodeKey>> newClaims(List<Path> places) {
        List<List<NodeKey>> groups = places.stream()
                .map(place -> claims.within(place)
                        .map(Claim::node)
                        .distinct()
                        .filter(node -> isNew(node) && claims.isOfServicesAlone(node) && has(intended, node))
                        .toList())
                .filter(nodes -> !nodes.isEmpty())
                .toList();
        return groups.size() > READS_MAX
                ? List.of(groups.stream().flatMap(List::stream).toList())
                : groups;
    }

    private boolean isNew(NodeKey node) {
        return sent.stream().noneMatch(one -> has(one, node));
    }

    /** Nothing if the device does not tell. */
    private void save(List<NodeKey> nodes) throws BackendUnavailableException {
        List<Path> displaced =
                nodes.stream().flatMap(this::otherCases).distinct().toList();
        NormalizedNode present;
        try {
            present = device.around(
                            Stream.concat(nodes.stream().map(NodeKey::path), displaced.stream())
                                    .toList(),
                            intended)
                    .root();
        } catch (BackendRefusedException _) {
            return;
        }
        for (NodeKey node : nodes) {
            configured(node.path(), present)
                    .filter(found -> has(found, node))
                    .forEach(found -> values.putIfAbsent(
                            node, found.instance().schema().kind() == SchemaNode.Kind.LEAF ? json(found) : ""));
        }
        displaced.stream()
                .flatMap(path -> configured(path, present))
                .filter(found -> !found.instance().schema().hasSecrets()
                        && isNew(NodeKey.of(found.instance().path())))
                .forEach(found -> values.putIfAbsent(NodeKey.of(found.instance().path()), json(found)));
    }

    /** A default that the device reports is nobody's. */
    private Stream<Match> configured(Path path, NormalizedNode present) {
        return PathResolver.expand(model, path, present).stream().filter(found -> {
            SchemaNode schema = found.instance().schema();
            boolean mayBeState = found.instance().isEntry() && !device.areExact() && ForeignConfig.mayBeState(schema);
            return schema.config() && !mayBeState && !schema.isSecret() && !Nodes.isDefault(schema, found.node());
        });
    }

    private static String json(Match found) {
        return new String(Difference.json(found.instance().schema(), found.node()), StandardCharsets.UTF_8);
    }

    private static boolean has(TargetSnapshot configuration, NodeKey node) {
        return Nodes.at(configuration, node.path()).stream().anyMatch(found -> has(found, node));
    }

    /** For a value of a leaf-list, a lookup is enough, except in a union whose members have the same texts. */
    private static boolean has(Match found, NodeKey node) {
        String wanted = node.value().orElse(null);
        if (wanted == null || !(found.node() instanceof LeafSetNode<?> list)) {
            return wanted == null;
        }
        SchemaNode schema = found.instance().schema();
        return (schema.type().takes(wanted)
                        && list.childByArg(new NodeWithValue<>(
                                        schema.qname(), schema.type().parse(wanted)))
                                != null)
                || list.body().stream()
                        .anyMatch(one -> schema.type().canonical(one.body()).equals(wanted));
    }
}
