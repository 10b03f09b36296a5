package dev.trimtab.api.rest.node;

import dev.trimtab.api.rest.http.ResourceRoutes;
import dev.trimtab.apigen.Resource;
import dev.trimtab.apigen.Verb;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.schema.Instance;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.PathResolver;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The place in a model that a URL names.
 *
 * @param path without wildcards, a list's keys in canonical form
 * @param kind whether a list's path is of the whole or of one entry
 */
public record ResourcePath(Path path, SchemaNode node, Resource.Kind kind) {

    /**
     * Reads the decoded segments after the target: names, and after a list's name one segment for each of its keys.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code UnknownNode}, or {@code Malformed} when keys are missing
     */
    static ResourcePath of(LoadedModel model, List<String> segments) {
        Path path = Path.ROOT;
        SchemaNode node = model.root();
        boolean entry = false;
        for (Iterator<String> rest = segments.iterator(); rest.hasNext(); ) {
            String name = rest.next();
            SchemaNode child = name.isEmpty() ? null : node.child(name);
            if (child == null) {
                Path above = path;
                node.ambiguity(name).ifPresent(reason -> {
                    throw new Failure.Malformed(above, reason).asException();
                });
                throw new Failure.UnknownNode(path, "model " + model.id() + " has no '" + name + "' in " + path)
                        .asException();
            }
            node = child;
            entry = child.kind() == SchemaNode.Kind.LIST && rest.hasNext();
            path = path.child(new PathElement(name, entry ? keys(path, child, rest) : Map.of()));
        }
        return new ResourcePath(PathResolver.canonical(model, path), node, Resource.kind(node, entry));
    }

    /**
     * Reads a path, whose keys may be missing on a list at its end only: it then names the list as a whole.
     *
     * @throws dev.trimtab.engine.failure.FailureException with {@code UnknownNode} or {@code Malformed}
     */
    static ResourcePath of(LoadedModel model, Path path) {
        Instance instance = PathResolver.resolve(model, path, new ArrayList<>());
        return new ResourcePath(
                instance.path(), instance.schema(), Resource.kind(instance.schema(), instance.isEntry()));
    }

    /** Reads segments whose last one is the name of an action; empty for all others, also where that name is a key. */
    static Optional<Path> action(LoadedModel model, List<String> segments) {
        List<String> above = segments.subList(0, segments.size() - 1);
        SchemaNode node = model.root();
        int next = 0;
        while (node != null && next < above.size()) {
            node = node.child(above.get(next));
            next += 1 + (node == null ? 0 : node.keys().size());
        }
        return node == null || next > above.size()
                ? Optional.empty()
                : node.action(segments.getLast())
                        .map(action -> of(model, above).path().child(action.name()));
    }

    /** The innermost list entry that the URL names; empty when it names none. */
    public Optional<Path> entry() {
        Path entry = path;
        while (!entry.isRoot() && entry.elements().getLast().keys().isEmpty()) {
            entry = entry.parent();
        }
        return entry.isRoot() ? Optional.empty() : Optional.of(entry);
    }

    Set<Verb> verbs() {
        return Resource.verbs(node, kind);
    }

    /** The value of the header Allow. */
    public String allowed() {
        return ResourceRoutes.allowed(method -> verbs().contains(Verb.valueOf(method)));
    }

    private static Map<String, String> keys(Path above, SchemaNode list, Iterator<String> rest) {
        Map<String, String> keys = new TreeMap<>();
        for (String key : list.keys()) {
            if (!rest.hasNext()) {
                throw new Failure.Malformed(above, "an entry of " + list.name() + " is named by " + list.keys())
                        .asException();
            }
            keys.put(key, rest.next());
        }
        if (keys.isEmpty()) {
            throw new Failure.UnknownNode(above, "the entries of " + list.name() + " have no keys and no URLs")
                    .asException();
        }
        return keys;
    }
}
