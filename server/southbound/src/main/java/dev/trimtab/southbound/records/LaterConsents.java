package dev.trimtab.southbound.records;

import com.google.common.collect.Iterables;
import dev.trimtab.core.command.Consent;
import dev.trimtab.core.command.DestructiveEffect;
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

    /** The transaction up to which a person has accepted a kind of effect at a device; 0 for none. */
    public long acceptedUpTo(DestructiveEffect.Kind kind) {
        return transaction(kind.toString());
    }

    /** The transaction up to which release 0.9.0 has stored the acceptance of all effects at an adapter, without objects; 0 for none. */
    public long acceptedUpTo() {
        return transaction(Table.ONLY);
    }

    private long transaction(String id) {
        return table.get(id).map(Long::parseLong).orElse(0L);
    }

    public void acceptUpTo(long transaction, Consent consent) {
        consent.words().forEach(kind -> table.put(kind, Long.toString(transaction)));
    }

    public List<Bound> all() {
        return table.rows().stream()
                .filter(row -> row.id().contains("/"))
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
        table.removeIf(row -> row.id().contains("/") && transaction(row) <= transaction);
    }

    private static long transaction(Table.Row<String> row) {
        return Long.parseLong(row.id().substring(0, row.id().indexOf('/')));
    }
}
