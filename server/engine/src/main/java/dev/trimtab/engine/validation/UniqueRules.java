package dev.trimtab.engine.validation;

import static java.util.Objects.requireNonNull;

import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.xpath.Place;
import dev.trimtab.engine.xpath.XNode;
import dev.trimtab.engine.xpath.XPathCompiler;
import dev.trimtab.engine.xpath.XSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.model.api.ListSchemaNode;
import org.opendaylight.yangtools.yang.model.api.stmt.SchemaNodeIdentifier;
import org.opendaylight.yangtools.yang.model.api.stmt.UniqueEffectiveStatement;

/** {@code unique}: RFC 7950 sections 7.8.3 and 15.1. The entries of a list are indexed by their values. */
final class UniqueRules {
    private UniqueRules() {}

    static List<KeyIndex> of(XSchema list, XPathCompiler compiler) {
        if (list.kind() != SchemaNode.Kind.LIST || !(list.node().effective() instanceof ListSchemaNode effective)) {
            return List.of();
        }
        return effective.getUniqueConstraints().stream()
                .map(unique -> leaves(list, unique))
                .flatMap(Optional::stream)
                .map(leaves -> index(list, leaves, compiler))
                .toList();
    }

    /** Empty for leaves of state, which all are if one is (RFC 7950 section 7.8.3): a configuration has none of them. */
    private static Optional<List<List<XSchema>>> leaves(XSchema list, UniqueEffectiveStatement unique) {
        List<List<XSchema>> leaves =
                unique.argument().stream().map(id -> resolve(list, id)).toList();
        boolean configured = leaves.stream()
                .noneMatch(steps -> steps.isEmpty() || steps.getLast().kind() != SchemaNode.Kind.LEAF);
        return configured ? Optional.of(leaves) : Optional.empty();
    }

    private static KeyIndex index(XSchema list, List<List<XSchema>> leaves, XPathCompiler compiler) {
        String names = String.join(
                " and ",
                leaves.stream().map(steps -> steps.getLast().node().name()).toList());
        String argument = String.join(
                " ",
                leaves.stream().map(steps -> steps.getLast().node().toString()).toList());
        return index(
                list,
                requireNonNull(list.parent()),
                leaves,
                compiler,
                (entry, other, report) -> report.add(
                        entry, "unique", "has the same " + names + " as " + Paths.of(other), "data-not-unique"),
                new RuleName("unique", list, argument));
    }

    /**
     * An index of entries by the values of some leaves.
     *
     * @param scope entries share a key only below the same instance of it
     * @param leaves the way from an entry to each
     */
    static KeyIndex index(
            XSchema list,
            XSchema scope,
            List<List<XSchema>> leaves,
            XPathCompiler compiler,
            KeyIndex.Sharing sharing,
            RuleName name) {
        return KeyIndex.ofUnique(
                list, readings(list, leaves, compiler), entry -> key(entry, scope, leaves), sharing, name);
    }

    /** The leaves, and what decides whether their defaults are in use. */
    private static List<Reading> readings(XSchema list, List<List<XSchema>> leaves, XPathCompiler compiler) {
        List<Place> places = new ArrayList<>();
        for (List<XSchema> steps : leaves) {
            XSchema parent = list;
            for (XSchema step : steps) {
                places.add(new Place(step, list));
                compiler.conditionsOfChild(parent, step).places().stream()
                        .map(place -> place.pivot().isWithin(list) ? new Place(place.schema(), list) : place)
                        .forEach(places::add);
                parent = step;
            }
        }
        return Reading.of(places, Change.ANY);
    }

    /** The values of all leaves, within the instance of the scope; none if one of them has none. */
    private static List<?> key(XNode entry, XSchema scope, List<List<XSchema>> leaves) {
        List<Object> key = new ArrayList<>(leaves.size() + 1);
        for (List<XSchema> steps : leaves) {
            List<XNode> at = List.of(entry);
            for (XSchema step : steps) {
                at = at.isEmpty() ? at : at.getFirst().children(step);
            }
            if (at.isEmpty()) {
                return List.of();
            }
            key.add(at.getFirst().text());
        }
        Object around = Address.of(requireNonNull(entry.ancestor(scope)));
        if (!around.equals(Address.ONLY)) {
            key.add(around);
        }
        return List.of(key.size() == 1 ? key.getFirst() : List.copyOf(key));
    }

    /** The data nodes on the way to a leaf; choices and cases have no node. */
    private static List<XSchema> resolve(XSchema list, SchemaNodeIdentifier leaf) {
        List<XSchema> steps = new ArrayList<>();
        XSchema at = list;
        for (QName name : leaf.getNodeIdentifiers()) {
            XSchema child = at.child(name);
            if (child == null) { // the name is that of a grouping's module, and another module uses the grouping
                child = at.child(name.bindTo(list.node().qname().getModule()));
            }
            if (child != null) {
                steps.add(child);
                at = child;
            }
        }
        return steps;
    }
}
