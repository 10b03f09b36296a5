package dev.trimtab.queries.search;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Gathers places where a text was found, the best of them first. Not thread-safe. */
final class Hits {
    private static final int TEXT_MAX = 200;
    /** Of entries with one identifier, an object comes before the deeper ones that refer to it, such as a group's members. */
    private static final Comparator<Found> NAMESAKES = Comparator.<Found>comparingInt(
                    found -> found.path().elements().size())
            .thenComparing(found -> found.path().elements().getLast().name());

    private final String lower;
    private final String upper;
    private final int limit;
    private final Map<Found.Kind, List<List<Found>>> ranks = new EnumMap<>(Found.Kind.class);
    private boolean more;

    Hits(String wanted, int limit) {
        this.lower = wanted.toLowerCase(Locale.ROOT);
        this.upper = wanted.toUpperCase(Locale.ROOT);
        this.limit = limit;
        for (Found.Kind kind : Found.Kind.values()) {
            ranks.put(kind, List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
        }
    }

    /** Whether the wanted text may be an address with a port. */
    boolean hasColon() {
        return lower.indexOf(':') >= 0;
    }

    /** The index of the wanted text in another one, ignoring case; -1 if it is not there. */
    int find(String text) {
        char first = lower.charAt(0);
        char capital = upper.charAt(0);
        for (int i = 0; i <= text.length() - lower.length(); i++) {
            char c = text.charAt(i);
            if ((c == first || c == capital) && text.regionMatches(true, i, lower, 0, lower.length())) {
                return i;
            }
        }
        return -1;
    }

    /** The places where the text is all of a value, its beginning, or somewhere in it. */
    private List<Found> rank(Found.Kind kind, int position, String text) {
        int way = position > 0 ? 2 : text.length() == lower.length() ? 0 : 1;
        return requireNonNull(ranks.get(kind)).get(way);
    }

    /** Whether another place of this kind could still be among the best. */
    boolean wants(Found.Kind kind, int position, String text) {
        boolean wants = rank(kind, position, text).size() < limit;
        more |= !wants || isFull();
        return wants;
    }

    void add(Found found, int position) {
        String text = found.text();
        String shown = text.length() <= TEXT_MAX ? text : text.substring(0, TEXT_MAX);
        rank(found.kind(), position, text).add(new Found(found.target(), found.path(), found.kind(), shown));
    }

    private boolean isFull() {
        return requireNonNull(ranks.get(Found.Kind.IDENTIFIER)).getFirst().size() == limit;
    }

    /** Whether nothing better can come, and it is known that there is more. */
    boolean isComplete() {
        return isFull() && more;
    }

    SearchResult result(boolean isWhole) {
        requireNonNull(ranks.get(Found.Kind.IDENTIFIER)).forEach(rank -> rank.sort(NAMESAKES));
        List<Found> all = ranks.values().stream()
                .flatMap(List::stream)
                .flatMap(List::stream)
                .toList();
        return new SearchResult(all.stream().limit(limit).toList(), more || !isWhole || all.size() > limit);
    }
}
