package dev.trimtab.feature.approvals.policy;

import static dev.trimtab.engine.json.Jackson.JSON;
import static dev.trimtab.engine.json.JsonWriter.Options.STRICT;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import com.google.common.collect.Sets;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.candidate.Candidate;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.Mask;
import dev.trimtab.engine.json.SecretKeys;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.Annotations;
import dev.trimtab.engine.schema.Existence;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.engine.tree.TreeEdits;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Value;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodeContainer;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNodes;

/**
 * The policy's input for the change of one target. The head of {@code admission.rego} describes it.
 *
 * <p>It has one edit for each leaf, so that no rule depends on the node at which a client has written.
 */
final class PolicyInput {
    static final int EDITS_MAX = 100_000;

    private final Candidate.Part part;
    private final LoadedModel model;
    private final ObjectNode input = JSON.createObjectNode();
    private final ArrayNode edits = input.putArray("edits");
    private final Set<Path> lists = new LinkedHashSet<>();

    private PolicyInput(Candidate.Part part) {
        this.part = part;
        this.model = part.tree().served().model();
    }

    static ObjectNode of(Principal principal, Candidate.Part part, Map<String, String> labels) {
        var all = new PolicyInput(part);
        all.input
                .putObject("principal")
                .put("subject", principal.subject())
                .putPOJO("groups", new TreeSet<>(principal.groups()));
        all.input
                .putObject("target")
                .put("name", part.tree().target().value())
                .put("model", all.model.id().name())
                .put("version", all.model.id().version())
                .putPOJO("labels", labels);
        part.change().ownEdits().stream()
                .filter(edit -> !Annotations.isAt(edit.path()))
                .forEach(all::add);
        ArrayNode sizes = all.input.putArray("lists");
        all.lists.forEach(list -> all.addSizes(list, sizes));
        return all.input;
    }

    private void add(Edit edit) {
        Instance at = PathResolver.logged(model, edit.path());
        Values before = values(at, edit.before());
        Values after = values(at, edit instanceof Edit.Put put ? put.json() : null);
        addListsOf(edit.path());
        for (Path leaf : Sets.union(before.real().keySet(), after.real().keySet())) {
            if (!Objects.equals(before.real().get(leaf), after.real().get(leaf))) {
                ObjectNode one = place(leaf, edits);
                before.put(leaf, one, "old");
                after.put(leaf, one, "new");
                addListsOf(leaf);
            }
            if (edits.size() > EDITS_MAX) {
                throw new Failure.FailedPrecondition(
                                "the admission policy judges at most 100,000 changed values of target "
                                        + part.tree().target() + " at once; split the change")
                        .asException();
            }
        }
    }

    /** The leaves of a node as JSON, and the same without secrets. */
    private record Values(Map<Path, String> real, Map<Path, String> masked) {
        void put(Path leaf, ObjectNode edit, String member) {
            if (real.containsKey(leaf)) {
                edit.putRawValue(member, new RawValue(masked.getOrDefault(leaf, Mask.JSON)));
            }
        }
    }

    private Values values(Instance at, @Nullable String json) {
        if (json == null) {
            return new Values(Map.of(), Map.of());
        }
        NormalizedNode node = TreeEdits.decode(model, at, json);
        return new Values(
                leaves(at, node, Visibility.ALL),
                SecretKeys.areIn(model.root(), at.path())
                        ? Map.of()
                        : leaves(at, node, Visibility.MASKED.in(model.root())));
    }

    private static Map<Path, String> leaves(Instance at, NormalizedNode node, Visibility visibility) {
        Map<Path, String> leaves = new LinkedHashMap<>();
        if (at.schema().presence()) {
            leaves.put(at.path(), "{}");
        }
        Leaves.texts(at, node, STRICT, visibility, leaves::put, container -> leaves.put(container, "{}"));
        Leaves.walk(
                at,
                node,
                STRICT,
                visibility,
                Existence.STORED,
                (path, _, value) -> number(value).ifPresent(json -> leaves.put(path, json)));
        return leaves;
    }

    /** RFC 7951 writes some numbers as text, which Rego would take for greater than every number. */
    private static Optional<String> number(Value value) {
        return switch (value) {
            case Value.Int(long number) -> Optional.of(Long.toString(number));
            case Value.Uint(long number) -> Optional.of(Long.toUnsignedString(number));
            case Value.Decimal(BigDecimal number) -> Optional.of(number.toPlainString());
            case Value.Sequence(List<Value> all) ->
                Optional.of(all.stream().flatMap(one -> number(one).stream()).toList())
                        .filter(numbers -> numbers.size() == all.size())
                        .map(List::toString);
            default -> Optional.empty();
        };
    }

    private ObjectNode place(Path path, ArrayNode into) {
        Path shown = SecretKeys.masked(model.root(), path);
        ObjectNode place = into.addObject()
                .put("path", shown.toString())
                .put(
                        "schema",
                        shown.elements().stream().map(PathElement::name).collect(Collectors.joining("/", "/", "")));
        ObjectNode keys = place.putObject("keys");
        shown.elements().stream()
                .filter(element -> !element.keys().isEmpty())
                .forEach(element -> keys.putPOJO(element.name(), element.keys()));
        return place;
    }

    private void addListsOf(Path path) {
        SchemaNode node = PathResolver.logged(model, path).schema();
        for (Path at = path; !at.isRoot(); at = at.parent(), node = Objects.requireNonNull(node.parent())) {
            if (node.kind() == SchemaNode.Kind.LIST || node.kind() == SchemaNode.Kind.LEAF_LIST) {
                lists.add(at.parent().child(at.elements().getLast().name()));
            }
        }
    }

    private void addSizes(Path list, ArrayNode into) {
        Instance at = PathResolver.logged(model, list);
        var root = part.tip().getRootNode();
        place(list, into).put("old", size(root.dataBefore(), at)).put("new", size(root.dataAfter(), at));
    }

    private static int size(@Nullable NormalizedNode root, Instance list) {
        return NormalizedNodes.findNode(root, list.id().getPathArguments()).orElse(null)
                        instanceof NormalizedNodeContainer<?> entries
                ? entries.size()
                : 0;
    }
}
