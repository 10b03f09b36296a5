package dev.trimtab.changes;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.claims.Claims;
import dev.trimtab.claims.RenderInput;
import dev.trimtab.claims.WithoutRendered;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.archive.ArchivedDevice;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.core.target.catalog.TargetCatalog;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.diff.Nodes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Moves the labels and the services of a target to the target of its spare. The services then give the spare their values themselves. */
record Spare(Kernel kernel, TargetSnapshot dead, TargetId spare) {
    /** Another version of the model will do, since what does not fit it is named and left. */
    static void requireSameModel(TargetSnapshot dead, TargetSnapshot spare) {
        String wanted = dead.model().id().name();
        if (!spare.model().id().name().equals(wanted)) {
            throw new Failure.FailedPrecondition(spare.target() + " cannot replace " + dead.target()
                            + ", because it has the model " + spare.model().id().name() + " and not " + wanted)
                    .asException();
        }
    }

    /** Returns a version without the values of services, which would otherwise outlast their instances. */
    ArchivedDevice withoutServices(ArchivedDevice version) {
        Instance root = Instance.root(version.snapshot().model());
        return new WithoutRendered(claims())
                .of(root, version.snapshot().root())
                .map(rest -> version.edited(
                        List.of(new Edit.Put(Path.ROOT, JsonWriter.text(root.schema(), rest), null)), version.time()))
                .orElse(version);
    }

    List<Operation> operations() {
        TargetSnapshot system = kernel.targets().require(TargetId.SYSTEM).snapshot();
        List<Operation> all = new ArrayList<>();
        for (Match label : Nodes.at(system, TargetCatalog.entry(dead.target()).child("label"))) {
            Instance at = label.instance();
            all.add(new Operation.Delete(TargetId.SYSTEM, at.path()));
            all.add(Operation.Replace.ofJson(
                    TargetId.SYSTEM,
                    TargetCatalog.entry(spare).child(at.path().elements().getLast()),
                    JsonWriter.text(at.schema(), label.node())));
        }
        Claims claims = claims();
        Map<RenderInput, Set<String>> rules = Stream.concat(claims.all().stream(), claims.lists().stream())
                .collect(Collectors.groupingBy(
                        claim -> claim.by().instance(),
                        TreeMap::new,
                        Collectors.mapping(claim -> claim.by().rule(), Collectors.toSet())));
        rules.forEach((instance, own) -> all.addAll(renamed(
                instance,
                kernel.transactions()
                        .renderStates()
                        .renderer()
                        .orElseThrow()
                        .targetNames(system.root(), instance.service(), own))));
        return all;
    }

    /** Returns the operations that make an instance name the spare in some of its leaves. One of them may be a key. */
    private List<Operation> renamed(RenderInput instance, Set<SchemaNode> leaves) {
        Match entry = Nodes.at(kernel.targets().require(instance.target()).snapshot(), instance.path())
                .getFirst();
        Path path = entry.instance().path();
        JsonNode before = tree(JsonWriter.text(entry.instance().schema(), entry.node()));
        JsonNode after = before.deepCopy();
        Map<String, String> keys = new TreeMap<>(path.elements().getLast().keys());
        for (SchemaNode leaf : leaves) {
            List<PathElement> way = leaf.path().elements();
            List<PathElement> below = way.subList(path.elements().size(), way.size());
            rename(after, below);
            if (below.size() == 1 && keys.containsKey(leaf.name())) {
                keys.replace(leaf.name(), dead.target().value(), spare.value());
            }
        }
        if (after.equals(before)) {
            return List.of();
        }
        Path next =
                path.parent().child(new PathElement(path.elements().getLast().name(), keys));
        Operation write = Operation.Replace.ofJson(instance.target(), next, after.toString());
        return next.equals(path) ? List.of(write) : List.of(new Operation.Delete(instance.target(), path), write);
    }

    /** Returns a node with the spare's name at the end of a way. It changes the node unless that is a text. */
    private JsonNode rename(JsonNode node, List<PathElement> way) {
        if (node instanceof ArrayNode members) {
            IntStream.range(0, members.size()).forEach(index -> members.set(index, rename(members.get(index), way)));
        } else if (way.isEmpty()) {
            return dead.target().value().equals(node.textValue()) ? TextNode.valueOf(spare.value()) : node;
        } else {
            node.properties().stream()
                    .filter(member ->
                            plain(member.getKey()).equals(plain(way.getFirst().name())))
                    .forEach(member -> member.setValue(rename(member.getValue(), way.subList(1, way.size()))));
        }
        return node;
    }

    private static String plain(String name) {
        return name.substring(name.indexOf(':') + 1);
    }

    private static JsonNode tree(String json) {
        try {
            return new ObjectMapper().readTree(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("the JSON of an instance cannot be read", e);
        }
    }

    private Claims claims() {
        return new ClaimIndex(kernel.transactions()).of(dead);
    }
}
