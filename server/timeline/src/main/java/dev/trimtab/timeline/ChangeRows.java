package dev.trimtab.timeline;

import com.google.common.hash.Hashing;
import dev.trimtab.changes.ImportFirst;
import dev.trimtab.contract.transactions.HistoryRowDto;
import dev.trimtab.core.log.history.ChangeReader;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.Transaction;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.workflow.runtime.WorkflowRun;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes the rows of transactions. All transactions of a staged change are one row, and so are imports that follow each other. For one thread. */
final class ChangeRows {
    /** Imports of one person with the same comment are one row while no longer pause lies between them. */
    private static final Duration IMPORT_PAUSE_MAX = Duration.ofMinutes(2);
    /** The same for a staged change whose record is deleted, so that its start is not known. */
    private static final Duration WAVE_PAUSE_MAX = Duration.ofDays(7);

    private final ChangeRow.Sources sources;
    private final String person;
    private final List<String> kinds;
    private final Map<String, Open> open = new HashMap<>();
    private final Map<String, Long> shown = new HashMap<>();
    private final Map<String, Long> skipped = new HashMap<>();
    private final Map<WorkflowRun, Optional<StagedChanges.Note>> notes = new HashMap<>();

    /** A row that transactions can join, unless they are older than {@code earliest}. */
    private record Open(ChangeRow row, Instant earliest) {}

    /**
     * A transaction that belongs on the page.
     *
     * @param authors present for an edit at an observed device
     */
    private record Member(
            History.Entry entry,
            String who,
            Optional<WorkflowRun> run,
            Optional<StagedChanges.Note> staged,
            Optional<Authors> authors) {

        /** Returns what the members of one row have in common; empty for a transaction that is a row by itself. */
        Optional<String> key() {
            Transaction one = entry.transaction();
            Optional<String> group = staged.isPresent()
                    ? run.map(WorkflowRun::id)
                    : Optional.of("import " + one.comment())
                            .filter(_ -> authors.isEmpty() && Wording.isImport(one))
                            .filter(_ -> !one.comment().equals(ImportFirst.COMMENT)); // it belongs to its own change
            return group.map(text -> Hashing.sha256()
                    .hashString(who + "\n" + text, StandardCharsets.UTF_8)
                    .toString()
                    .substring(0, 12));
        }

        Instant earliest() {
            Instant time = entry.transaction().time();
            return staged.map(note -> note.started().orElse(time.minus(WAVE_PAUSE_MAX)))
                    .orElse(time.minus(IMPORT_PAUSE_MAX));
        }
    }

    /** @param person whose rows are wanted; empty for anybody */
    ChangeRows(ChangeRow.Sources sources, String person, List<String> kinds) {
        this.sources = sources;
        this.person = person;
        this.kinds = kinds;
    }

    /** Leaves out the transactions that rows of earlier pages have; see {@link Position#shown}. */
    void skip(Map<String, Long> ofEarlierPages) {
        skipped.putAll(ofEarlierPages);
        shown.putAll(ofEarlierPages);
    }

    Map<String, Long> shown() {
        return shown;
    }

    /** Returns the new row of a transaction; empty if it is not shown, or has joined a row. The row is complete once the page is. */
    Optional<Supplier<HistoryRowDto>> add(ChangeReader.Step step) {
        return member(step).filter(member -> !join(member)).map(member -> {
            var row = new ChangeRow(sources, member.who(), member.run(), member.staged());
            if (member.key().isPresent()) {
                open.put(member.key().get(), new Open(row, member.earliest()));
                join(member);
                return row::dto;
            }
            Transaction one = member.entry().transaction();
            HistoryRowDto dto = member.authors()
                    .map(authors -> sources.wording().observed(one, authors))
                    .orElseGet(() -> row.add(member.entry()).dto());
            return () -> dto;
        });
    }

    /** Whether a transaction of this time could join a row. */
    boolean expects(Instant time) {
        return open.values().stream().anyMatch(one -> !time.isBefore(one.earliest()));
    }

    /** Adds a transaction to the row that it belongs to. Returns false if it needs a row of its own. */
    boolean join(ChangeReader.Step step) {
        return member(step).map(this::join).orElse(true);
    }

    private boolean join(Member member) {
        Transaction one = member.entry().transaction();
        String key = member.key().orElse("");
        if (one.index() >= skipped.getOrDefault(key, Long.MAX_VALUE)) {
            return true;
        }
        Open row = open.get(key);
        if (row == null || (member.staged().isEmpty() && one.time().isBefore(row.earliest()))) {
            return false;
        }
        open.put(key, new Open(row.row().add(member.entry()), member.earliest()));
        shown.put(key, one.index());
        return true;
    }

    private Optional<Member> member(ChangeReader.Step step) {
        return step.entry().flatMap(entry -> {
            // The rollback timer takes a wave back for its staged change.
            Optional<WorkflowRun> run = WorkflowRun.of(step.stored())
                    .or(() -> sources.log()
                            .undoneAutomatically(entry)
                            .flatMap(WorkflowRun::of)
                            .filter(one -> note(one).isPresent()));
            String who = run.map(WorkflowRun::by).orElse(entry.transaction().principal());
            Optional<Authors> authors = Wording.authorsAtDevice(entry.transaction());
            boolean isOfPerson = person.equals(entry.transaction().principal())
                    || person.equals(who)
                    || Wording.names(authors.orElse(Authors.NONE), person);
            return isOfPerson && kinds.contains(authors.isPresent() ? Timeline.EDIT : Timeline.CHANGE)
                    ? Optional.of(new Member(entry, who, run, run.flatMap(this::note), authors))
                    : Optional.empty();
        });
    }

    private Optional<StagedChanges.Note> note(WorkflowRun run) {
        return notes.computeIfAbsent(run, _ -> sources.stagedChanges().flatMap(all -> all.of(sources.reader(), run)));
    }
}
