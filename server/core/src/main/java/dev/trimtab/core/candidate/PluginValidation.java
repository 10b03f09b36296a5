package dev.trimtab.core.candidate;

import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source.Trait;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.port.plugin.Plugin;
import dev.trimtab.engine.json.JsonWriter;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.Match;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.ChangedNode;
import dev.trimtab.model.ModelPlugin;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.ProposedChange;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Asks a plugin to validate a change.
 *
 * @param by who makes the change
 * @param change the nodes that the plugin wants to see
 */
record PluginValidation(Plugin plugin, Principal by, TargetId target, ProposedChange change)
        implements Question<List<Violation>> {
    /** The question about a candidate; without changed nodes there is nothing to ask. */
    static PluginValidation of(Plugin plugin, Command command, Candidate.Part part) {
        var root = part.tip().getRootNode();
        var changes = new Changes(part.tree().served().model(), root.dataBefore(), root.dataAfter());
        var changed = new ArrayList<ChangedNode>();
        Set<Path> needed = new HashSet<>();
        for (Path schema : plugin.validated()) {
            for (ChangedNode node : changes.of(schema, part.edits())) {
                changed.add(node);
                plugin.context().getOrDefault(schema, Set.of()).forEach(path -> needed.add(beside(path, node.path())));
            }
        }
        Map<Path, String> context = new HashMap<>();
        needed.forEach(schema -> context.putAll(changes.all(schema)));
        changed.forEach(node -> context.remove(node.path()));
        return new PluginValidation(
                plugin,
                command.principal(),
                part.tree().target(),
                new ProposedChange(changed, context, command.is(Trait.UNDO), command.is(Trait.AUTOMATIC)));
    }

    /** A context path with the changed node's keys in the leading elements that ask for them. */
    private static Path beside(Path context, Path changed) {
        List<PathElement> elements = new ArrayList<>(context.elements());
        for (int i = 0; i < Math.min(elements.size(), changed.elements().size()); i++) {
            PathElement own = changed.elements().get(i);
            if (!elements.get(i).name().equals(own.name())) {
                break;
            }
            if (elements.get(i).keys().containsValue(ModelPlugin.SAME_ENTRY)) {
                elements.set(i, own);
            }
        }
        return new Path(elements);
    }

    @Override
    public List<Violation> answer() {
        return plugin.validate(by, target, change);
    }

    /** Finds the instances of schema paths that edits touch. */
    private record Changes(
            LoadedModel model,
            @Nullable NormalizedNode before,
            @Nullable NormalizedNode after) {

        List<ChangedNode> of(Path schema, List<Edit> edits) {
            var patterns = new TreeSet<Path>(Comparator.comparing(Path::toString));
            edits.forEach(edit -> {
                if (concerns(schema, edit.path())) {
                    patterns.add(pattern(schema, edit.path()));
                }
            });
            Map<String, ChangedNode> nodes = new LinkedHashMap<>();
            for (Path pattern : patterns) {
                Map<Path, String> old = json(pattern, before);
                Map<Path, String> now = json(pattern, after);
                var paths = new ArrayList<>(old.keySet());
                now.keySet().stream().filter(path -> !old.containsKey(path)).forEach(paths::add);
                paths.forEach(path -> nodes.put(path.toString(), new ChangedNode(path, old.get(path), now.get(path))));
            }
            return List.copyOf(nodes.values());
        }

        /** Every instance after the change, within the entries that the path names. */
        Map<Path, String> all(Path schema) {
            return json(pattern(schema, schema), after);
        }

        /** Whether the one leads to the other, by their names. */
        private static boolean concerns(Path schema, Path edit) {
            int depth = Math.min(schema.elements().size(), edit.elements().size());
            for (int i = 0; i < depth; i++) {
                if (!schema.elements()
                        .get(i)
                        .name()
                        .equals(edit.elements().get(i).name())) {
                    return false;
                }
            }
            return true;
        }

        /** The schema path with the edit's keys as far as it has some, and every entry where it has none. */
        private Path pattern(Path schema, Path edit) {
            Path pattern = Path.ROOT;
            var node = model.root();
            for (int i = 0; i < schema.elements().size(); i++) {
                String name = schema.elements().get(i).name();
                node = Objects.requireNonNull(node.child(name), name);
                Map<String, String> keys = new HashMap<>();
                node.keys().forEach(key -> keys.put(key, PathElement.ANY));
                if (i < edit.elements().size()) {
                    keys.putAll(edit.elements().get(i).keys());
                }
                pattern = pattern.child(new PathElement(name, keys));
            }
            return pattern;
        }

        private Map<Path, String> json(Path pattern, @Nullable NormalizedNode root) {
            Map<Path, String> found = new LinkedHashMap<>();
            for (Match match : PathResolver.expand(model, pattern, root)) {
                Instance at = match.instance();
                found.put(at.path(), JsonWriter.text(at.schema(), match.node()));
            }
            return found;
        }
    }
}
