package dev.trimtab.engine.yang;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.ir.IRStatement;

/**
 * The schema tree as the statements describe it, with all features. It is expanded only where it is looked at, so the targets of augments and
 * deviations are found without the cost of yangtools' parser. No grouping may use itself.
 */
final class WrittenTree {
    private final Definitions definitions;
    private final Entry root = new Entry(null, null, "", "");

    /** A schema node. */
    final class Entry {
        private final @Nullable Entry parent;
        private final @Nullable Node written;
        private final String keyword;
        private final String module;
        private final Set<String> properties = new HashSet<>();
        private @Nullable Map<String, Entry> children;

        /** @param written null for what is implied: the root, a case, an input or an output */
        private Entry(@Nullable Entry parent, @Nullable Node written, String keyword, String module) {
            this.parent = parent;
            this.written = written;
            this.keyword = keyword;
            this.module = module;
            if (written != null) {
                addProperties(written);
            }
        }

        private void addProperties(Node holder) {
            holder.statement()
                    .statements()
                    .forEach(one -> properties.add(one.keyword().asStringDeclaration()));
        }

        String keyword() {
            return keyword;
        }

        String module() {
            return module;
        }

        /** The keywords of its substatements, with those of refines; deviations change the set. */
        Set<String> properties() {
            return properties;
        }

        /** The substatement, as it is written in the node itself. */
        Optional<Node> written(String property) {
            return Optional.ofNullable(written)
                    .flatMap(node -> node.children(property).findFirst());
        }

        boolean isConfiguration() {
            return !Set.of("rpc", "action", "notification").contains(keyword)
                    && written("config")
                            .filter(config -> config.argument().equals("false"))
                            .isEmpty()
                    && (parent == null || parent.isConfiguration());
        }

        /** By {@code module:name}. */
        Map<String, Entry> children() {
            if (children == null) {
                children = new LinkedHashMap<>();
                if (written != null) {
                    add(written, module);
                }
                if (keyword.equals("rpc") || keyword.equals("action")) {
                    for (String part : List.of("input", "output")) {
                        children.putIfAbsent(module + ":" + part, new Entry(this, null, part, module));
                    }
                }
            }
            return children;
        }

        /** Adds the nodes in {@code holder} as nodes of a module. Of two with one name, the first stays. */
        void add(Node holder, String owner) {
            for (IRStatement statement : holder.statement().statements()) {
                Node node = holder.child(statement);
                if (node.is("uses")) {
                    use(node, owner);
                } else if (node.isSchemaNode()) {
                    String name = owner + ":" + (statement.argument() == null ? node.keyword() : node.argument());
                    Entry above = keyword.equals("choice") && !node.is("case")
                            ? children().computeIfAbsent(name, _ -> new Entry(this, null, "case", owner))
                            : this;
                    above.children().putIfAbsent(name, new Entry(above, node, node.keyword(), owner));
                }
            }
        }

        private void use(Node uses, String owner) {
            Node grouping = definitions.find(uses, "grouping", uses.argument());
            if (grouping != null) {
                add(grouping, owner);
            }
            uses.children("augment").forEach(one -> below(one, owner).ifPresent(target -> target.add(one, owner)));
            uses.children("refine").forEach(one -> below(one, owner).ifPresent(target -> target.addProperties(one)));
        }

        private Optional<Entry> below(Node statement, String owner) {
            return find(steps(statement)
                    .map(step -> owner + ":" + step.substring(step.indexOf(':') + 1))
                    .toList());
        }

        private Optional<Entry> find(List<String> names) {
            Optional<Entry> found = Optional.of(this);
            for (String name : names) {
                found = found.map(entry -> entry.children().get(name));
            }
            return found;
        }

        /** What {@link #add} would add, apart from the tree. */
        Map<String, Entry> added(Node holder, String owner) {
            var apart = new Entry(this, null, keyword, owner);
            apart.add(holder, owner);
            return apart.children();
        }
    }

    /** Without the augments at the top of modules. */
    WrittenTree(Sources sources) {
        definitions = new Definitions(sources);
        sources.all().stream()
                .filter(sources::isImplemented)
                .forEach(source -> root.add(Node.root(source), source.moduleName()));
    }

    /** The node that an augment or a deviation at the top of a module names. */
    Optional<Entry> target(Node statement) {
        return root.find(path(statement)).filter(entry -> entry.parent != null);
    }

    /** The first step of the statement's path that leads nowhere, as {@code module:name}. */
    String missingStep(Node statement) {
        List<String> path = path(statement);
        for (int i = 0; i < path.size(); i++) {
            if (root.find(path.subList(0, i + 1)).isEmpty()) {
                return path.get(i);
            }
        }
        return "";
    }

    /** A prefix that no import gives stays in place of the module. */
    private static List<String> path(Node statement) {
        return steps(statement)
                .map(step -> {
                    int colon = step.indexOf(':');
                    String prefix = step.substring(0, Math.max(0, colon));
                    return statement.source().moduleOf(prefix).orElse(prefix) + ":" + step.substring(colon + 1);
                })
                .toList();
    }

    private static Stream<String> steps(Node statement) {
        return Stream.of(statement.argument().split("/", -1)).map(String::strip).filter(step -> !step.isEmpty());
    }
}
