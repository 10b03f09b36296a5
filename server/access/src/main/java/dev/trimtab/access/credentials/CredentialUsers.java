package dev.trimtab.access.credentials;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.opendaylight.yangtools.yang.data.api.schema.ChoiceNode;
import org.opendaylight.yangtools.yang.data.api.schema.DataContainerNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafNode;
import org.opendaylight.yangtools.yang.data.api.schema.LeafSetNode;
import org.opendaylight.yangtools.yang.data.api.schema.MapNode;
import org.opendaylight.yangtools.yang.data.api.schema.NormalizedNode;

/**
 * Finds the settings of {@code system} that name credentials. Each of them is called {@code credentials} or ends with
 * {@code -credentials}, and is a leaf, a leaf-list, or a list with their name as its key.
 */
final class CredentialUsers {
    private final Set<String> wanted;
    private final ListMultimap<String, Path> found =
            MultimapBuilder.treeKeys().arrayListValues().build();

    private CredentialUsers(Set<String> wanted) {
        this.wanted = wanted;
    }

    /** The settings, by the name of the credentials. */
    static ListMultimap<String, Path> of(Set<String> names, @Nullable NormalizedNode system) {
        var users = new CredentialUsers(names);
        if (!names.isEmpty() && system instanceof DataContainerNode root) {
            users.walk(root, Path.ROOT);
        }
        return users.found;
    }

    private void walk(DataContainerNode parent, Path at) {
        for (NormalizedNode node : parent.body()) {
            String name = node.name().getNodeType().getLocalName();
            switch (node) {
                case ChoiceNode choice -> walk(choice, at);
                case DataContainerNode container -> walk(container, at.child(name));
                case MapNode list ->
                    list.body().forEach(entry -> {
                        Map<String, String> keys = new LinkedHashMap<>();
                        entry.name()
                                .entrySet()
                                .forEach(key -> keys.put(
                                        key.getKey().getLocalName(),
                                        key.getValue().toString()));
                        Path place = at.child(new PathElement(name, keys));
                        keys.values().forEach(key -> note(name, key, place));
                        walk(entry, place);
                    });
                case LeafSetNode<?> values -> values.body().forEach(value -> note(name, value.body(), at.child(name)));
                case LeafNode<?> leaf -> note(name, leaf.body(), at.child(name));
                default -> {}
            }
        }
    }

    private void note(String setting, Object value, Path place) {
        if ((setting.equals("credentials") || setting.endsWith("-credentials")) && wanted.contains(value.toString())) {
            found.put(value.toString(), place);
        }
    }
}
