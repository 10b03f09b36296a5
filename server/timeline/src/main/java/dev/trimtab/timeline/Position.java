package dev.trimtab.timeline;

import com.google.common.base.Splitter;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.model.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Where a page of the timeline begins in each of its sources.
 *
 * @param change the transaction to begin below
 * @param version the archive's entry to begin below
 * @param alarm the position of the alarm or correction to begin below; empty for the newest
 * @param shown the rows of earlier pages that have transactions below {@code change}: the oldest of those, by the row's key
 */
record Position(long change, long version, String alarm, Map<String, Long> shown) {
    static final Position NEWEST = new Position(Long.MAX_VALUE, Long.MAX_VALUE, "", Map.of());

    /** A position has to fit into a URL. Beyond this limit, a row goes on as another row of a later page. */
    private static final int SHOWN_MAX = 100;

    private static final int RADIX = Character.MAX_RADIX;

    static Position parse(String text) {
        List<String> parts = Splitter.on('_').splitToList(text);
        try {
            if (parts.size() >= 3 && parts.size() <= 3 + 2 * SHOWN_MAX && parts.size() % 2 == 1) {
                Map<String, Long> shown = new HashMap<>();
                for (int i = 3; i < parts.size(); i += 2) {
                    shown.put(parts.get(i), index(parts.get(i + 1)));
                }
                return new Position(index(parts.get(0)), index(parts.get(1)), parts.get(2), shown);
            }
        } catch (NumberFormatException _) {
            // Refused below.
        }
        throw new Failure.Malformed(
                        Path.ROOT,
                        "query parameter 'before' is neither a transaction's number nor the 'next' of a page")
                .asException();
    }

    private static long index(String text) {
        return Math.max(1, Long.parseLong(text, RADIX));
    }

    String text() {
        return Long.toString(change, RADIX) + "_" + Long.toString(version, RADIX) + "_" + alarm
                + shown.entrySet().stream()
                        .filter(row -> row.getValue() < change)
                        .limit(SHOWN_MAX)
                        .map(row -> "_" + row.getKey() + "_" + Long.toString(row.getValue(), RADIX))
                        .collect(Collectors.joining());
    }
}
