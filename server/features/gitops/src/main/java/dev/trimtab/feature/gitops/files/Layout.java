package dev.trimtab.feature.gitops.files;

import dev.trimtab.adapter.git.GitPaths;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.engine.schema.SchemaNode.Kind;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Which file has which node: one file for each entry of an outermost list, and {@value #REST} for everything else. */
public final class Layout {
    public static final String REST = "configuration.yaml";
    static final String SUFFIX = ".yaml";

    private Layout() {}

    /** Whether each entry of this node has a file. A list in the user's order stays in one, and a secret is never a file's name. */
    static boolean isSplit(SchemaNode node) {
        return !node.isSecretList() && isOutermost(node);
    }

    /** The lists whose entries had files until their keys were marked as secret. */
    static Stream<SchemaNode> formerLists(SchemaNode root) {
        return root.marks().lists().stream().filter(Layout::isOutermost);
    }

    private static boolean isOutermost(SchemaNode node) {
        if (node.kind() != Kind.LIST
                || !node.config()
                || node.orderedByUser()
                || node.name().startsWith("@")) {
            return false;
        }
        SchemaNode above = node.parent();
        while (above != null && above.kind() == Kind.CONTAINER) {
            above = above.parent();
        }
        return above != null && above.kind() == Kind.ROOT;
    }

    /** The lists at or below {@code node} whose entries have files. */
    static Stream<SchemaNode> lists(SchemaNode node) {
        return node.kind() == Kind.LIST
                ? Stream.of(node).filter(Layout::isSplit)
                : node.children().stream().filter(SchemaNode::config).flatMap(Layout::lists);
    }

    /** The top of the file that has {@code path}: an entry, or the root for {@value #REST}. */
    public static Path top(SchemaNode root, Path path) {
        SchemaNode node = root;
        List<PathElement> elements = path.elements();
        for (int i = 0; i < elements.size() && node != null; i++) {
            node = node.child(elements.get(i).name());
            if (node != null && isSplit(node) && !elements.get(i).keys().isEmpty()) {
                return new Path(elements.subList(0, i + 1));
            }
        }
        return Path.ROOT;
    }

    /** Whether other files than {@value #REST} may have a part of the node at {@code path}, which is in no entry's file. */
    public static boolean spansFiles(SchemaNode root, Path path) {
        return root.descendant(path)
                .filter(node -> lists(node).findAny().isPresent())
                .isPresent();
    }

    /** The name of the file that has {@code path}, below the folder of its target. */
    public static String file(SchemaNode root, Path path) {
        Path top = top(root, path);
        if (top.isRoot()) {
            return REST;
        }
        SchemaNode list = root.descendant(top).orElseThrow();
        Map<String, String> keys = top.elements().getLast().keys();
        return folder(list)
                + GitPaths.escape(list.keys().stream()
                        .map(key -> keys.getOrDefault(key, "*"))
                        .toArray(String[]::new))
                + SUFFIX;
    }

    /** Of a list or container, with a slash at its end. */
    static String folder(SchemaNode node) {
        return node.path().elements().stream()
                .map(element -> GitPaths.escape(element.name()) + "/")
                .collect(Collectors.joining());
    }
}
