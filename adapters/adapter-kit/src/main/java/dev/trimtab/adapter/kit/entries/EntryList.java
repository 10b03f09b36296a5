package dev.trimtab.adapter.kit.entries;

import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.objects.ObjectKind;
import dev.trimtab.model.Path;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A list for which the adapter has functions, or had some.
 *
 * @param kind of the objects that stand for its entries
 * @param orderKind of the objects that stand for the order of a target's entries
 * @param functions null for a list of an earlier version of the adapter, whose entries the ledgers may still have
 */
record EntryList(
        Path path,
        ObjectKind kind,
        ObjectKind orderKind,
        @Nullable Entries functions) {
    private static final int LISTS_MAX = 100;
    private static final String STORED = "client/list/";

    /** Returns the present lists and the earlier ones, and stores the present ones. */
    static List<EntryList> all(List<Entries> present, Storage storage) throws IOException {
        if (present.isEmpty() || present.size() > LISTS_MAX) {
            throw new IllegalArgumentException("an adapter has functions for 1 to " + LISTS_MAX + " lists");
        }
        Map<String, EntryList> lists = new LinkedHashMap<>();
        for (Entries functions : present) {
            EntryList list = of(functions.path, lists.size(), functions);
            for (EntryList earlier : lists.values()) {
                if ((earlier.name() + "/").startsWith(list.name() + "/")) {
                    throw new IllegalArgumentException(
                            "name the list " + list.path + " once, and before the lists that are inside it");
                }
            }
            lists.put(list.name(), list);
        }
        Map<String, String> stored = storage.read(STORED);
        Map<String, @Nullable String> added = new HashMap<>();
        lists.forEach((name, list) -> added.put(STORED + name, list.path.toString()));
        added.entrySet().removeAll(stored.entrySet());
        storage.write(added);
        for (String path : stored.values()) {
            EntryList list = of(path, lists.size(), null);
            lists.putIfAbsent(list.name(), list);
        }
        return List.copyOf(lists.values());
    }

    /** Returns the kinds of all lists that a storage has had. */
    static List<ObjectKind> kindsIn(Storage storage) throws IOException {
        return kinds(storage.read(STORED).values().stream()
                .map(path -> of(path, 0, null))
                .toList());
    }

    static List<ObjectKind> kinds(List<EntryList> lists) {
        return lists.stream()
                .flatMap(list -> Stream.of(list.kind, list.orderKind))
                .toList();
    }

    private static EntryList of(String text, int order, @Nullable Entries functions) {
        Path path = Path.parse(text);
        String name = nameOf(path);
        return new EntryList(
                path,
                new ObjectKind(order, name, true),
                new ObjectKind(Integer.MAX_VALUE, "order of " + name, true),
                functions);
    }

    /** The name of the list of a path, without modules and keys, such as {@code zone/record}. */
    static String nameOf(Path path) {
        return path.elements().stream()
                .map(element -> element.name().substring(element.name().indexOf(':') + 1))
                .collect(Collectors.joining("/"));
    }

    String name() {
        return kind.name();
    }
}
