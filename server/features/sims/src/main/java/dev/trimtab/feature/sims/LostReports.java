package dev.trimtab.feature.sims;

import static dev.trimtab.engine.json.Jackson.JSON;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The SIM cards whose owners have reported them lost. A report belongs to the IMSI, so it outlasts a new name and a deletion. It ends when
 * the card has service again. Thread-safe. Source: ADR 178.
 */
final class LostReports {
    /** @param endedAt the revision that has given the card its service back; 0 before that */
    record Report(String owner, String time, long endedAt) {}

    /** A lost card to which an automatic undo has given service. The records of release 0.9.0 have one more member. */
    @JsonIgnoreProperties("refusedBy")
    record Resumed(String target, String card, String owner) {}

    private final Table<Report> table;
    private final Table<Resumed> resumed;

    LostReports(RecordStore store) {
        table = new Table<>(store, "sims/lost/", Codec.json(JSON, Report.class));
        resumed = new Table<>(store, "sims/resumed/", Codec.json(JSON, Resumed.class));
    }

    private static String id(TargetId target, DataNode card) {
        return target + "/" + (card.text("imsi").isEmpty() ? card.text("sim-id") : card.text("imsi"));
    }

    /** Returns the record to commit with the suspension. */
    RecordChange report(TargetId target, DataNode card, String owner, Instant time) {
        return table.change(id(target, card), of(owner, time));
    }

    /** For a card that is suspended already. An open report stays as it is. */
    void add(TargetId target, DataNode card, String owner, Instant time) {
        table.update(
                id(target, card),
                known -> known.filter(report -> report.endedAt() == 0).or(() -> Optional.of(of(owner, time))));
    }

    private static Report of(String owner, Instant time) {
        return new Report(owner, time.truncatedTo(ChronoUnit.SECONDS).toString(), 0);
    }

    /** The report that a revision overrules. The answer is the same before and after the commit of that revision. */
    Optional<Report> endedBy(TargetId target, DataNode card, Revision revision) {
        return table.get(id(target, card))
                .filter(report -> report.endedAt() == 0 || report.endedAt() == revision.value());
    }

    /** Returns the record to commit with a revision that gives a card service; empty if the card has no open report. */
    Optional<RecordChange> ending(TargetId target, DataNode card, Revision revision) {
        return table.find(id(target, card))
                .filter(row -> row.value().endedAt() == 0)
                .map(row -> row.replacement(
                        new Report(row.value().owner(), row.value().time(), revision.value())));
    }

    /** Returns the record to commit with an automatic undo that gives a card service. An open report stays, and the card is suspended again. */
    Optional<RecordChange> overruled(TargetId target, DataNode card, Path path) {
        return table.get(id(target, card))
                .filter(report -> report.endedAt() == 0)
                .map(report ->
                        resumed.change(id(target, card), new Resumed(target.value(), path.toString(), report.owner())));
    }

    boolean isOpen(TargetId target, DataNode card) {
        return table.get(id(target, card))
                .filter(report -> report.endedAt() == 0)
                .isPresent();
    }

    List<Table.Row<Resumed>> resumed() {
        return resumed.rows();
    }

    /** Returns the record to commit with an undo. The undo of the revision that has ended a report opens that report again. */
    Optional<RecordChange> reopening(TargetId target, DataNode card, Revision undone) {
        return table.find(id(target, card))
                .filter(row -> row.value().endedAt() != 0 && row.value().endedAt() == undone.value())
                .map(row -> row.replacement(
                        new Report(row.value().owner(), row.value().time(), 0)));
    }
}
