package dev.trimtab.queries.pick;

import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.Places;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.type.DerivedIdentities;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.engine.type.LeafType;
import dev.trimtab.model.PickedValue;
import dev.trimtab.queries.list.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.common.QName;
import org.opendaylight.yangtools.yang.model.api.IdentitySchemaNode;
import org.opendaylight.yangtools.yang.model.api.PathExpression;
import org.opendaylight.yangtools.yang.model.api.TypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.BitsTypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.BooleanTypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.EnumTypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.IdentityrefTypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.LeafrefTypeDefinition;
import org.opendaylight.yangtools.yang.model.api.type.UnionTypeDefinition;

/** The values that a leaf's type names, or leads to. */
record TypeValues(VisibleTarget visible, Instance leaf) {

    List<PickedValue> of(TypeDefinition<?> type) {
        return switch (type) {
            case EnumTypeDefinition enumeration ->
                enumeration.getValues().stream()
                        .map(one -> value(one.getName(), one.getDescription().orElse("")))
                        .toList();
            case BooleanTypeDefinition _ -> List.of(value("true", ""), value("false", ""));
            case BitsTypeDefinition bits ->
                bits.getBits().stream()
                        .map(bit -> value(bit.getName(), bit.getDescription().orElse("")))
                        .toList();
            case IdentityrefTypeDefinition identity -> identities(identity);
            case LeafrefTypeDefinition leafref -> referred(leafref);
            case UnionTypeDefinition union ->
                union.getTypes().stream().flatMap(member -> of(member).stream()).toList();
            default -> List.of();
        };
    }

    /** The values that a leafref may refer to. */
    Optional<PickList.Source> source() {
        if (!(leaf.schema().type().definition() instanceof LeafrefTypeDefinition leafref)
                || !(leafref.getPathStatement().getSteps() instanceof PathExpression.LocationPathSteps)) {
            return Optional.empty();
        }
        String target = visible.view().snapshot().target().value();
        return LeafrefPattern.of(visible, leaf.path(), leafref.getPathStatement())
                .map(leaves -> new PickList.Source(target, leaves));
    }

    private static PickedValue value(String value, String text) {
        return new PickedValue(value, text.replaceAll("\\s+", " ").strip());
    }

    /** The identities that are derived from every base. The leaf's own type decides their notation, and which are allowed. */
    private List<PickedValue> identities(IdentityrefTypeDefinition type) {
        LeafType own = leaf.schema().type();
        List<PickedValue> values = new ArrayList<>();
        for (IdentitySchemaNode base : type.getIdentities()) {
            for (IdentitySchemaNode derived :
                    DerivedIdentities.of(visible.model().schema(), base)) {
                String text = derived.getDescription().orElse("");
                canonical(own, derived.getQName()).ifPresent(name -> values.add(value(name, text)));
            }
        }
        return values;
    }

    /** Returns empty for an identity of a module that the model only imports from. */
    private Optional<String> canonical(LeafType type, QName identity) {
        String module = visible.model()
                .schema()
                .findModuleStatement(identity.getModule())
                .orElseThrow()
                .argument()
                .getLocalName();
        try {
            return Optional.of(type.canonical(type.parse(module + ":" + identity.getLocalName())));
        } catch (InvalidValueException _) {
            return Optional.empty();
        }
    }

    private List<PickedValue> referred(LeafrefTypeDefinition leafref) {
        return LeafrefPattern.of(visible, leaf.path(), leafref.getPathStatement())
                .map(pattern -> visible.find(pattern, Content.CONFIG, false))
                .orElse(List.of())
                .stream()
                .filter(match -> !match.isSecret())
                .flatMap(match -> values(match)
                        .map(one -> value(match.instance().schema().type().canonical(one), "")))
                .sorted(Comparator.comparing(PickedValue::value, NaturalOrder::compare))
                .toList();
    }

    private static Stream<Object> values(Match match) {
        return match.instance().schema().kind() == SchemaNode.Kind.LEAF_LIST
                ? Places.values(match.node()).stream()
                : Stream.of(match.node().body());
    }
}
