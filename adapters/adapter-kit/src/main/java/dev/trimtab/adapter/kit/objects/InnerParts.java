package dev.trimtab.adapter.kit.objects;

import dev.trimtab.adapter.kit.Remark;
import dev.trimtab.adapter.kit.internal.Positions;
import dev.trimtab.adapter.kit.internal.Splice;
import dev.trimtab.model.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The translated entries of the long lists inside one part; see {@link Wanted#addEach}. Never changed. */
record InnerParts(Map<Path, Entries> lists) {
    static final InnerParts NONE = new InnerParts(Map.of());

    /** What one node was translated to. */
    record Translated(Wanted wanted, List<Remark> remarks) {}

    /** How an entry was translated, and to what. */
    record Outcome(ListIndex.Entry entry, EntryTranslation how, Translated result) {}

    /** The entries of one list. Both lists have the same order. */
    record Entries(
            List<ListIndex.Entry> entries,
            List<Outcome> outcomes,
            @Nullable Object inputs,
            RemarkCounts remarks) {
        private static final Entries NONE = new Entries(List.of(), List.of(), null, new RemarkCounts());
    }

    /** Spares a walk over a list whose entries only repeat remarks that hold for all of them. */
    static final class RemarkCounts {
        private final Map<Remark, Integer> general = new LinkedHashMap<>();
        private int ofSingleEntries;

        private RemarkCounts copy() {
            var copy = new RemarkCounts();
            copy.general.putAll(general);
            copy.ofSingleEntries = ofSingleEntries;
            return copy;
        }

        private void count(Outcome outcome, int by) {
            for (Remark remark : outcome.result.remarks) {
                if (outcome.entry.path().contains(remark.path())) {
                    ofSingleEntries += by;
                } else {
                    general.merge(remark, by, Integer::sum);
                    general.remove(remark, 0);
                }
            }
        }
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
        boolean hasSameInputs = list.inputs() != null && list.inputs().equals(before.inputs);
        Splice splice = hasSameInputs ? Splice.between(before.entries, list.entries()) : new Splice(0, 0);
        List<ListIndex.Entry> entries = splice.middle(list.entries());
        RemarkCounts remarks = before.remarks.copy();
        Consumer<Outcome> drop = gone -> {
            assembly.remove(gone.result.wanted);
            remarks.count(gone, -1);
        };
        List<@Nullable Outcome> earlier = match(before, splice, entries, drop);
        List<Outcome> now = new ArrayList<>(entries.size());
        // Many entries share one translation, so each pair is compared once.
        var equal = new IdentityHashMap<EntryTranslation, EntryTranslation>();
        for (ListIndex.Entry entry : entries) {
            Outcome old = earlier.get(now.size());
            ConfigNode node = list.parent().at(entry);
            EntryTranslation how =
                    old != null && hasSameInputs ? old.how : list.how().apply(node);
            if (old != null
                    && old.entry.json().equals(entry.json())
                    && Objects.equals(equal.getOrDefault(old.how, old.how), how)) {
                equal.put(old.how, how);
                now.add(new Outcome(entry, how, old.result));
            } else {
                now.add(new Outcome(entry, how, translate.apply(node, how)));
                if (old != null) {
                    drop.accept(old);
                }
                remarks.count(now.getLast(), 1);
                assembly.add(now.getLast().result.wanted);
            }
        }
        return new Entries(list.entries(), splice.replace(before.outcomes, now), list.inputs(), remarks);
    }

    /** The earlier outcome for the key of each entry; null for a new key. Only the keys of changed entries are hashed. */
    private static List<@Nullable Outcome> match(
            Entries before, Splice splice, List<ListIndex.Entry> entries, Consumer<Outcome> onGone) {
        List<Outcome> outcomes = splice.middle(before.outcomes);
        int[] positions = entries.stream()
                .mapToInt(new Positions<>(splice.middle(before.entries))::of)
                .toArray();
        var changed = new BitSet();
        changed.set(0, outcomes.size());
        Arrays.stream(positions).filter(position -> position >= 0).forEach(changed::clear);
        Map<List<String>, Outcome> byKey = new HashMap<>();
        changed.stream().mapToObj(outcomes::get).forEach(outcome -> byKey.put(outcome.entry.keys(), outcome));
        List<@Nullable Outcome> matches = new ArrayList<>(positions.length);
        for (int i = 0; i < positions.length; i++) {
            matches.add(
                    positions[i] >= 0
                            ? outcomes.get(positions[i])
                            : byKey.remove(entries.get(i).keys()));
        }
        byKey.values().forEach(onGone);
        return matches;
    }

    void addRemarksTo(List<Remark> found) {
        for (Entries list : lists.values()) {
            if (list.remarks.ofSingleEntries == 0) {
                found.addAll(list.remarks.general.keySet());
            } else {
                list.outcomes.forEach(outcome -> found.addAll(outcome.result.remarks));
            }
        }
    }

    Stream<Translated> results() {
        return lists.values().stream().flatMap(list -> list.outcomes.stream()).map(Outcome::result);
    }
}
