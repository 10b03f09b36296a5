package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.adapter.kit.BackendUnavailableException;
import dev.trimtab.adapter.kit.Provenance;
import dev.trimtab.adapter.kit.Storage;
import dev.trimtab.adapter.kit.SystemsHealth;
import dev.trimtab.model.TargetId;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the engine for entries does with the ledgers beside changes: it takes over earlier ones, and follows renames. Thread-safe. */
public final class LedgerAccess {
    private final Ledgers ledgers;
    private final DriftPolicy drift;
    private final SystemsHealth health;
    private final WatchedSystems systems;

    /**
     * An object of an earlier ledger.
     *
     * @param isSure whether its system is known to have accepted it. Otherwise it is sent once more
     */
    public record Inherited(WantedObject object, boolean isSure, Ownership ownership) {}

    LedgerAccess(Ledgers ledgers, DriftPolicy drift, SystemsHealth health, WatchedSystems systems) {
        this.ledgers = ledgers;
        this.drift = drift;
        this.health = health;
        this.systems = systems;
    }

    /** Reads the settled objects of a target from the storage of another backend. */
    public static List<Inherited> read(Storage storage, TargetId target, Collection<ObjectKind> kinds)
            throws IOException {
        var ledger = new StoredLedger(storage, target, kinds);
        return Stream.of(ledger.read(), ledger.restored())
                .flatMap(entries -> entries.entrySet().stream())
                .flatMap(one -> Stream.ofNullable(one.getValue().settled())
                        .map(body -> new Inherited(
                                new WantedObject(
                                        one.getKey(),
                                        one.getValue().system(),
                                        one.getValue().origin(),
                                        body),
                                one.getValue().accepted() != null,
                                one.getValue().ownership())))
                .toList();
    }

    /** Stores objects as the target's, unless another target has them. Their drift stays until the server has said its policy. */
    public void inherit(TargetId target, List<Inherited> objects) throws BackendUnavailableException {
        drift.set(target, true);
        for (Inherited one : objects) {
            WantedObject object = one.object();
            var adoption = one.ownership().provenance() == Provenance.CREATED
                    ? null
                    : new LedgerEntry.Adoption(
                            (ObjectNode) one.ownership().original().orElse(null), false);
            ledgers.verified(
                    target,
                    object.key(),
                    new LedgerEntry(
                            object.system(),
                            object.origin(),
                            one.isSure() ? object.body() : null,
                            object.body(),
                            null,
                            false,
                            Requests.ANSWERED,
                            null,
                            adoption));
        }
        ledgers.of(target).save();
        for (var system : ledgers.of(target).presentSystems()) {
            health.unknown(target, system);
            systems.of(system).wake();
        }
    }

    /** The objects that the systems have accepted of a target. */
    public List<WantedObject> settled(TargetId target) {
        Ledger ledger = ledgers.of(target);
        return ledger.presentSystems().stream()
                .flatMap(system -> ledger.settled(system).stream())
                .toList();
    }

    /** Gives a settled object another key and body, without a write. Does nothing if some target has that key. */
    public void rename(TargetId target, ObjectKey from, WantedObject to) {
        Ledger ledger = ledgers.of(target);
        Optional<Ownership> ownership = ledger.ownership(from);
        if (ownership.isPresent() && !ledger.knows(to.key()) && !ledgers.isOfOthers(target, to.key())) {
            ledgers.move(target, new Moves(Map.of(from, to.key()), Set.of()));
            ledger.renamed(to);
            ledger.save();
        }
    }
}
