package dev.trimtab.api.gnmi;

import dev.trimtab.core.command.Operation;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.json.Decoded;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.json.Leaves;
import dev.trimtab.engine.json.ValueReader;
import dev.trimtab.engine.json.Visibility;
import dev.trimtab.engine.schema.ChoiceStep;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * The operations of a {@code union_replace}: each path is replaced, and where paths overlap, by the union of their values. A target has
 * one tree, whatever the origins. Source: gNMI union_replace, section 5.
 */
final class UnionReplace {
    private static final JsonWriter.Options EXPLICIT = new JsonWriter.Options(true, false, Content.CONFIG, 0);

    private final LoadedModel model;
    private final Map<Object, Claim> claims = new HashMap<>();

    private record Part(Operation.Replace operation, Instance at) {}

    /** The value that a part gives a leaf, or the case that it takes of a choice. */
    private record Claim(Part by, Object value) {}

    private UnionReplace(LoadedModel model) {
        this.model = model;
    }

    /** @throws dev.trimtab.engine.failure.FailureException with {@code Malformed} if two values contradict each other */
    static List<Operation> of(LoadedModel model, List<Operation.Replace> parts) {
        return new UnionReplace(model).operations(parts);
    }

    private List<Operation> operations(List<Operation.Replace> given) {
        List<Part> parts = new ArrayList<>();
        given.forEach(one -> parts.add(new Part(one, PathResolver.resolve(model, one.path(), new ArrayList<>()))));
        parts.sort(Comparator.comparingInt(
                part -> part.at().id().getPathArguments().size()));
        Map<YangInstanceIdentifier, Part> replaced = new HashMap<>();
        Set<YangInstanceIdentifier> claimed = new HashSet<>();
        List<Operation> operations = new ArrayList<>();
        for (Part part : parts) {
            Part outer = around(part, replaced);
            Operation.Replace one = part.operation();
            if (outer == null) {
                replaced.put(part.at().id(), part);
                operations.add(one);
                continue;
            }
            if (claimed.add(outer.at().id())) {
                claim(outer);
            }
            claim(part);
            operations.add(new Operation.Update(one.target(), one.path(), one.value()));
        }
        return operations;
    }

    private static @Nullable Part around(Part part, Map<YangInstanceIdentifier, Part> replaced) {
        return Stream.iterate(part.at().id(), Objects::nonNull, YangInstanceIdentifier::getParent)
                .map(replaced::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** A value that does not fit the model is left to the commit, which tells all that is wrong with it. */
    private void claim(Part part) {
        Decoded decoded =
                ValueReader.readAnnotated(model, part.at(), part.operation().value());
        NormalizedNode node = decoded.node();
        if (node != null && decoded.violations().isEmpty()) {
            Leaves.texts(part.at(), node, EXPLICIT, Visibility.ALL, (leaf, json) -> {
                claim(part, leaf, json, "give " + leaf + " different values");
                claimCases(part, leaf);
            });
        }
    }

    private void claimCases(Part part, Path leaf) {
        SchemaNode schema = PathResolver.logged(model, leaf).schema();
        for (Path path = leaf; !path.isRoot(); path = path.parent()) {
            for (ChoiceStep choice : schema.choices()) {
                claim(
                        part,
                        List.of(path.parent(), choice.id()),
                        choice.caseName(),
                        "take different cases of a choice at " + path);
            }
            schema = Objects.requireNonNull(schema.parent());
        }
    }

    private void claim(Part part, Object place, Object value, String otherwise) {
        Claim earlier = claims.putIfAbsent(place, new Claim(part, value));
        if (earlier != null && !earlier.value().equals(value) && !earlier.by().equals(part)) {
            Path path = part.operation().path();
            throw new Failure.Malformed(
                            path,
                            "union_replace: the values at "
                                    + earlier.by().operation().path() + " and at " + path + " " + otherwise)
                    .asException();
        }
    }
}
