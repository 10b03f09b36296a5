package dev.trimtab.access.audit;

import com.google.common.collect.Comparators;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The periods in which each node wrote the audit log. It is a record of the store, so it is known of a node that is lost. Thread-safe. */
final class Leaders {
    private static final int KEPT = 1000;

    private final Table<List<Turn>> turns;

    /**
     * The time in which one node has led, until the next turn begins.
     *
     * @param log see {@link NodeLog#id}; empty, like {@code node}, for events that were lost before this record was kept
     * @param term the last one of the turn
     */
    private record Turn(String log, String node, long term, Instant since) {
        String line() {
            return since + " " + term + " " + log + " " + node;
        }

        static Turn parse(String line) {
            String[] words = line.split(" ", 4);
            return new Turn(words[2], words[3], Long.parseLong(words[1]), Instant.parse(words[0]));
        }
    }

    Leaders(RecordStore store) {
        this.turns = new Table<>(store, "audit/leaders", Codec.lines(Turn::line, Turn::parse));
    }

    /** Notes that a node leads. */
    void add(String log, String node, long term, Instant now) {
        turns.update(Table.ONLY, present -> {
            List<Turn> all = new ArrayList<>(present.orElse(List.of()));
            boolean goesOn = !all.isEmpty() && all.getLast().log().equals(log);
            Instant since = goesOn ? all.removeLast().since() : now;
            all.add(new Turn(log, node, term, since));
            return Optional.of(all.subList(Math.max(0, all.size() - KEPT), all.size()));
        });
    }

    /** Notes that an event of this time is lost, if that is before the first turn. */
    void addLoss(Instant time) {
        turns.update(
                Table.ONLY,
                present -> present.map(all -> all.size() < KEPT
                                && time.isBefore(all.getFirst().since())
                        ? Stream.concat(
                                        Stream.of(new Turn("", "", 1, time)),
                                        all.stream().filter(turn -> !turn.log().isEmpty()))
                                .toList()
                        : all));
    }

    /**
     * The times whose events a search does not find all of.
     *
     * @param own the id of this node's log
     * @param answering the members that have searched their own logs
     * @param copies how far each one reaches, by its id
     */
    List<AuditGap> gaps(String own, Set<String> answering, Map<String, NodeLog.Reach> copies, Instant now) {
        List<Turn> all = turns.get(Table.ONLY).orElse(List.of());
        List<AuditGap> gaps = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            Turn turn = all.get(i);
            NodeLog.Reach reach = copies.getOrDefault(turn.log(), NodeLog.Reach.NONE);
            if (!turn.log().equals(own) && !answering.contains(turn.node()) && reach.term() < turn.term()) {
                Instant since = Comparators.max(turn.since(), Instant.ofEpochMilli(reach.millis()));
                Instant until = i + 1 < all.size() ? all.get(i + 1).since() : now;
                // The times are of two clocks.
                gaps.add(new AuditGap(turn.node(), Comparators.min(since, until), Comparators.max(since, until)));
            }
        }
        return gaps;
    }
}
