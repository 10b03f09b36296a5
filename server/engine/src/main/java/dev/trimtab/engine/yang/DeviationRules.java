package dev.trimtab.engine.yang;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.ir.IRStatement;
import org.opendaylight.yangtools.yang.model.api.EffectiveModelContext;
import org.opendaylight.yangtools.yang.model.api.meta.EffectiveStatement;

/** What {@code deviate delete} names must be there (RFC 7950 section 7.20.3.2); yangtools only logs when it is not. */
final class DeviationRules {
    private static final Set<String> DELETABLE = Set.of("default", "must", "unique", "units");

    private final Sources sources;
    private final TargetNodes targets;

    /** What refines and other deviations give to nodes. */
    private final Set<Property> given = new HashSet<>();

    private final List<Node> deletions = new ArrayList<>();

    /** @param node only its name, since a refine reaches every copy of a grouping's node */
    private record Property(String node, String keyword, String argument) {
        static Property of(String path, IRStatement statement) {
            String name = path.strip().replaceFirst("(?s).*[/:]", "");
            String argument = Statements.argument(statement).strip().replaceAll("\\s+", " ");
            return new Property(name, statement.keyword().asStringDeclaration(), argument);
        }
    }

    private DeviationRules(Sources sources, EffectiveModelContext schema) {
        this.sources = sources;
        this.targets = new TargetNodes(sources, schema);
    }

    static List<Fault> check(Sources sources, EffectiveModelContext schema) {
        var rules = new DeviationRules(sources, schema);
        sources.all().forEach(source -> Node.root(source).walk(rules::note));
        return rules.deletions.stream().flatMap(rules::check).toList();
    }

    private void note(Node node) {
        if (node.is("refine")) {
            give(node.argument(), node);
        } else if (node.is("deviate") && sources.isImplemented(node.source())) {
            if (node.argument().equals("delete")) {
                deletions.add(node);
            } else {
                give(requireNonNull(node.parent()).argument(), node);
            }
        }
    }

    private void give(String path, Node node) {
        node.statement().statements().forEach(statement -> given.add(Property.of(path, statement)));
    }

    private Stream<Fault> check(Node deletion) {
        Node deviation = requireNonNull(deletion.parent());
        String path = deviation.argument();
        return targets.of(deviation.source(), deviation.statement()).flatMap(this::written).stream()
                .flatMap(target -> deletion.statement().statements().stream()
                        .filter(deleted -> DELETABLE.contains(deleted.keyword().asStringDeclaration()))
                        .filter(deleted -> !has(target, path, Property.of(path, deleted)))
                        .map(deleted -> deletion.source()
                                .fault(deleted, "is deleted from " + path + ", which does not have it")));
    }

    private boolean has(IRStatement target, String path, Property property) {
        return given.contains(property)
                || target.statements().stream()
                        .anyMatch(own -> Property.of(path, own).equals(property));
    }

    /** The node as its module has it, before deviations. */
    private Optional<IRStatement> written(EffectiveStatement<?, ?> node) {
        Fault place = Effective.fault(node, "");
        return sources.ofFile(place.file()).flatMap(source -> source.at(place)).map(Node::statement);
    }
}
