package dev.trimtab.engine.yang;

import dev.trimtab.engine.yang.WrittenTree.Entry;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.opendaylight.yangtools.yang.ir.IRStatement;

/**
 * Whether augments and deviations fit their targets (RFC 7950 sections 7.17 and 7.20.3).
 *
 * <p>yangtools finds these faults too, but most of them one in each run, and of two statements that conflict it blames either. Here the order
 * of the sources decides.
 */
final class TargetRules {
    private static final Set<String> TYPED = Set.of("leaf", "leaf-list");
    private static final Set<String> COUNTED = Set.of("list", "leaf-list");

    /** The kinds of nodes that can have a property. */
    private static final Map<String, Set<String>> OWNERS = Map.of(
            "default", Set.of("leaf", "leaf-list", "choice"),
            "mandatory", Set.of("leaf", "choice", "anydata", "anyxml"),
            "min-elements", COUNTED,
            "max-elements", COUNTED,
            "type", TYPED,
            "units", TYPED,
            "unique", Set.of("list"));

    private static final Set<String> REPEATABLE = Set.of("must", "unique");

    private final Sources sources;
    private final WrittenTree tree;
    private final List<Fault> faults = new ArrayList<>();
    private final Set<Node> mandatoryAllowed = new HashSet<>();
    private final Map<Property, Source> deviated = new HashMap<>();

    private record Property(Entry node, String keyword) {}

    TargetRules(Sources sources) {
        this.sources = sources;
        this.tree = new WrittenTree(sources);
        List<Node> waiting = new ArrayList<>(atTop(sources, "augment").toList());
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = waiting.removeIf(this::augment); // one may add the target of another
        }
        waiting.forEach(this::missing);
        atTop(sources, "deviation").forEach(this::deviation);
    }

    List<Fault> faults() {
        return faults;
    }

    /** The augments of YANG 1.1 whose mandatory nodes are no configuration. The RFC allows them, and yangtools does not. */
    Set<Node> mandatoryAllowed() {
        return mandatoryAllowed;
    }

    /** The deviations that remove the input or the output of an action. */
    static Set<Node> removingParameters(Sources sources) {
        List<Node> candidates = atTop(sources, "deviation")
                .filter(one -> one.argument().strip().matches("(?s).*[/:](in|out)put")
                        && one.children("deviate")
                                .anyMatch(how -> how.argument().equals("not-supported")))
                .toList();
        if (candidates.isEmpty()) {
            return Set.of();
        }
        WrittenTree tree = new TargetRules(sources).tree;
        return candidates.stream()
                .filter(one -> tree.target(one)
                        .filter(target -> Set.of("input", "output").contains(target.keyword()))
                        .isPresent())
                .collect(Collectors.toSet());
    }

    private static Stream<Node> atTop(Sources sources, String keyword) {
        return sources.all().stream()
                .filter(sources::isImplemented)
                .flatMap(source -> Node.root(source).children(keyword));
    }

    private void missing(Node statement) {
        String step = tree.missingStep(statement);
        String module = step.substring(0, Math.max(0, step.indexOf(':')));
        List<Source> revisions = sources.modules(module);
        String remedy;
        if (revisions.isEmpty()) {
            remedy = "no import gives the prefix '" + module + "'";
        } else if (!revisions.getFirst().implemented()) {
            remedy = "module " + module + " is only imported; implement it too";
        } else {
            remedy = "there is no node " + step + "; it may need another revision of "
                    + revisions.getFirst().file();
        }
        faults.add(statement.fault("has no target: " + remedy));
    }

    /** False if its target is not there yet. */
    private boolean augment(Node augment) {
        Optional<Entry> found = tree.target(augment);
        found.filter(target -> !TYPED.contains(target.keyword())).ifPresent(target -> {
            String module = augment.source().moduleName();
            Map<String, Entry> added = target.added(augment, module);
            Optional<String> taken = added.keySet().stream()
                    .filter(target.children()::containsKey)
                    .findFirst();
            if (taken.isPresent()) {
                faults.add(augment.fault("has a name collision: " + taken.get() + " is there already"));
                return;
            }
            if (!target.module().equals(module)) {
                added.values().forEach(node -> checkMandatory(augment, node));
            }
            target.add(augment, module);
        });
        return found.isPresent();
    }

    private void checkMandatory(Node augment, Entry node) {
        if (node.keyword().equals("container") && !node.properties().contains("presence")) {
            node.children().values().forEach(child -> checkMandatory(augment, child));
        }
        boolean version11 = augment.source().version11();
        Optional<Node> mandatory = node.written("mandatory")
                .filter(one -> one.argument().equals("true"))
                .or(() -> node.written("min-elements")
                        .filter(one -> !one.argument().equals("0")));
        if (mandatory.isEmpty()
                || (version11 && augment.children("when").findAny().isPresent())) {
            return;
        }
        if (version11 && !node.isConfiguration()) {
            mandatoryAllowed.add(augment);
        } else {
            faults.add(mandatory.get().fault("is in a node that " + augment.title() + " adds to another module"));
        }
    }

    private void deviation(Node deviation) {
        Entry target = tree.target(deviation).orElse(null);
        if (target == null) {
            missing(deviation);
            return;
        }
        if (target.module().equals(deviation.source().moduleName())) {
            faults.add(deviation.fault("deviates a node of its own module"));
            return;
        }
        deviation.children("deviate").forEach(deviate -> {
            for (IRStatement statement : deviate.statement().statements()) {
                if (statement.keyword().prefix() == null) {
                    Node property = deviate.child(statement);
                    deviate(deviate.argument(), property, target)
                            .map(property::fault)
                            .ifPresent(faults::add);
                }
            }
        });
    }

    /** Changes the target's properties, or gives the reason why that cannot be. */
    private Optional<String> deviate(String how, Node property, Entry target) {
        String keyword = property.keyword();
        if (!OWNERS.getOrDefault(keyword, Set.of(target.keyword())).contains(target.keyword())) {
            return Optional.of("is nothing that a " + target.keyword() + " has");
        }
        if (REPEATABLE.contains(keyword)) {
            return how.equals("replace") ? Optional.of("can be added or deleted, not replaced") : Optional.empty();
        }
        boolean isThere = target.properties().contains(keyword);
        boolean isLeafListDefault =
                keyword.equals("default") && target.keyword().equals("leaf-list");
        if (how.equals("add") && isThere && !isLeafListDefault) {
            return Optional.of("is added to a node that has one; 'deviate replace' changes it");
        }
        if (how.equals("replace") && !isThere && (keyword.equals("default") || keyword.equals("units"))) {
            return Optional.of("is replaced in a node that has none; 'deviate add' gives it one");
        }
        Source first = deviated.computeIfAbsent(new Property(target, keyword), _ -> property.source());
        if (!first.equals(property.source())) {
            return Optional.of("is deviated by " + first.file() + " already");
        }
        if (how.equals("delete")) {
            target.properties().remove(keyword);
        } else {
            target.properties().add(keyword);
        }
        return Optional.empty();
    }
}
