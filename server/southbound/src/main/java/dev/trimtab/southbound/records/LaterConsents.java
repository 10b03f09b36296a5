package dev.trimtab.southbound.records;

import com.google.common.collect.Iterables;
import dev.trimtab.core.command.NamedObjects;
import dev.trimtab.core.log.Table;
import java.util.List;
import java.util.Set;

/** The consents for one backend that were given, or bound to their objects, after their commits. They last until the delivery. Source: ADR 239. */
public record LaterConsents(Table<String> table) {
    private static final int DIGESTS_IN_A_RECORD = 50_000;

    /**
     * Some of the objects that one consent names.
     *
     * @param transaction the one that was examined, or the newest one when a person has accepted the effects
     */
    public record Bound(long transaction, boolean isAcceptance, NamedObjects objects) {}

    /** The transaction up to which a person has accepted what each change does; 0 for none. */
    public long acceptedUpTo() {
        return table.get(Table.ONLY).map(Long::parseLong).orElse(0L);
    }

    public void acceptUpTo(long transaction) {
        table.put(Table.ONLY, Long.toString(transaction));
    }

    public List<Bound> all() {
        return table.rows().stream()
                .filter(row -> !row.id().isEmpty())
                .map(row -> new Bound(transaction(row), row.id().contains("+"), NamedObjects.parse(row.value())))
                .toList();
    }

    public void add(Bound bound) {
        Set<String> digests = bound.objects().digests();
        int number = table.rows(bound.transaction() + "/").size();
        for (List<String> some :
                digests.isEmpty() ? List.of(List.<String>of()) : Iterables.partition(digests, DIGESTS_IN_A_RECORD)) {
            table.put(
                    bound.transaction() + "/" + number++ + (bound.isAcceptance() ? "+" : ""),
                    new NamedObjects(Set.copyOf(some)).toString());
        }
    }

    /** Forgets the objects of the changes that the backend has got. */
    public void delivered(long transaction) {
        table.removeIf(row -> !row.id().isEmpty() && transaction(row) <= transaction);
    }

    private static long transaction(Table.Row<String> row) {
        return Long.parseLong(row.id().substring(0, row.id().indexOf('/')));
    }
}
