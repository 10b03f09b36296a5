package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.internal.Positions;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The translated entries of the long lists inside one part; see {@link Wanted#addEach}. Never changed. */
record InnerParts(Map<Path, Entries> lists) {
    static final InnerParts NONE = new InnerParts(Map.of());

    /** What one node was translated to. */
    record Translated(Wanted wanted, List<Remark> remarks) {}

    /** The entries of one list. The three lists have the same order. */
    record Entries(List<JsonNode> nodes, List<EntryTranslation> translations, List<Translated> results) {
        private static final Entries NONE = new Entries(List.of(), List.of(), List.of());
    }

    /** Translates the entries that differ from these, and updates the assembly. */
    InnerParts follow(
            List<Wanted.InnerList> wanted,
            BiFunction<ConfigNode, EntryTranslation, Translated> translate,
            Assembly assembly) {
        Map<Path, Entries> gone = new HashMap<>(lists);
        Map<Path, Entries> now = new LinkedHashMap<>();
        for (Wanted.InnerList list : wanted) {
            now.put(
                    list.path(),
                    follow(
                            Objects.requireNonNullElse(gone.remove(list.path()), Entries.NONE),
                            list,
                            translate,
                            assembly));
        }
        new InnerParts(gone).results().forEach(result -> assembly.remove(result.wanted));
        return now.isEmpty() ? NONE : new InnerParts(now);
    }

    private static Entries follow(
            Entries before,
            Wanted.InnerList list,
            BiFunction<ConfigNode, EntryTranslation, Translated> translate,
            Assembly assembly) {
        int size = list.entries().size();
        var now = new Entries(new ArrayList<>(size), new ArrayList<>(size), new ArrayList<>(size));
        var positions = new Positions<>(before.nodes);
        var kept = new BitSet();
        for (ConfigNode entry : list.entries()) {
            EntryTranslation how = list.how().apply(entry);
            int position = positions.of(entry.json());
            now.nodes.add(entry.json());
            now.translations.add(how);
            if (position >= 0 && before.translations.get(position).equals(how)) {
                kept.set(position);
                now.results.add(before.results.get(position));
            } else {
                now.results.add(translate.apply(entry, how));
                assembly.add(now.results.getLast().wanted);
            }
        }
        kept.flip(0, before.nodes.size());
        kept.stream().forEach(position -> assembly.remove(before.results.get(position).wanted));
        return now;
    }

    Stream<Translated> results() {
        return lists.values().stream().flatMap(list -> list.results.stream());
    }
}
