package dev.trimtab.engine.schema;

import com.google.common.collect.Iterables;
import dev.trimtab.engine.type.InvalidValueException;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.opendaylight.yangtools.yang.data.api.YangInstanceIdentifier.NodeIdentifierWithPredicates;

/** Stands in a place for the value of a key whose text is no value of the key's type. */
public record WrongKey(String text, InvalidValueException reason) {

    static Object orValue(SchemaNode key, String text, Path path) {
        try {
            return key.type().parse(text);
        } catch (InvalidValueException e) {
            return new WrongKey(text, key.isMarked() ? e.withoutValue() : e);
        }
    }

    /** The canonical text of a key's value, or the text that is wrong. */
    static String text(SchemaNode key, Object value) {
        return value instanceof WrongKey wrong ? wrong.text : key.type().canonical(value);
    }

    private static boolean isIn(Instance instance) {
        for (var step : instance.id().getPathArguments()) {
            if (step instanceof NodeIdentifierWithPredicates entry
                    && Iterables.any(entry.values(), WrongKey.class::isInstance)) {
                return true;
            }
        }
        return false;
    }

    /** One violation for each wrong key of a place, the same as where a value has the entry as JSON. */
    static List<Violation> violations(Instance instance) {
        if (!isIn(instance)) {
            return List.of();
        }
        List<Violation> violations = new ArrayList<>();
        Iterator<NodeIdentifierWithPredicates> entries = instance.id().getPathArguments().stream()
                .filter(NodeIdentifierWithPredicates.class::isInstance)
                .map(NodeIdentifierWithPredicates.class::cast)
                .iterator();
        Path path = Path.ROOT;
        for (PathElement element : instance.path().elements()) {
            path = path.child(element);
            if (!element.keys().isEmpty()) {
                Path entry = path;
                entries.next().asMap().forEach((key, value) -> {
                    if (value instanceof WrongKey(String text, InvalidValueException reason)) {
                        violations.add(new Violation(
                                entry.child(key.getLocalName()),
                                reason.rule(),
                                text,
                                reason.message(),
                                reason.appTag()));
                    }
                });
            }
        }
        return violations;
    }
}
