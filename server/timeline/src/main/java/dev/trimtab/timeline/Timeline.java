package dev.trimtab.timeline;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import dev.trimtab.contract.Dtos;
import dev.trimtab.contract.transactions.HistoryPageDto;
import dev.trimtab.contract.transactions.HistoryRowDto;
import dev.trimtab.contract.transactions.OldestTransactionDto;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.TargetChange;
import dev.trimtab.core.log.archive.DeviceVersion;
import dev.trimtab.core.log.history.ChangeReader;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.queries.past.ArchiveService;
import dev.trimtab.southbound.backend.Authors;
import dev.trimtab.timeline.edit.EditSentences;
import dev.trimtab.timeline.edit.TransactionJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Merges transactions, corrections, archived edits and alarms into one page of rows, the newest first. For one page, and one thread. See ADR 204. */
public final class Timeline {
    static final String CHANGE = "change";
    static final String EDIT = "edit";
    static final String ALARM = "alarm";
    public static final List<String> KINDS = List.of(CHANGE, EDIT, ALARM);

    /** The most entries that are examined for one page. A large transaction counts as several. */
    private static final int EXAMINED_MAX = 5000;

    private static final int BYTES_PER_ENTRY = 8 * 1024;
    private static final int VERSIONS_AT_ONCE = 20;

    private final Sources services;
    private final Principal reader;
    private final HistoryFilter filter;
    private final List<String> kinds;
    private final ChangeReader log;
    private final Wording wording;
    private final ChangeRows changeRows;
    private final List<Supplier<HistoryRowDto>> rows = new ArrayList<>();
    private long change;
    private long version;
    private String alarm = "";
    private long examined;

    /** The next entry of a source. Taking it moves the position of that source, and may add a row. */
    private record Entry(Instant time, Runnable take) {}

    /** A row with a position as {@link PastAlarms} has it. */
    record PlacedRow(String position, HistoryRowDto dto) {}

    /** What a page is made from. A server without their features has no staged changes and no alarms. */
    public record Sources(
            Kernel kernel,
            History history,
            TransactionJson json,
            EditSentences sentences,
            Optional<StagedChanges> stagedChanges,
            Optional<PastAlarms> pastAlarms) {}

    public Timeline(Sources services, Principal reader, HistoryFilter filter, List<String> kinds) {
        this.services = services;
        this.reader = reader;
        this.filter = filter;
        this.kinds = kinds;
        this.log = services.history().reader(reader, filter.ofAnybody());
        this.wording = new Wording(services.sentences());
        this.changeRows = new ChangeRows(
                new ChangeRow.Sources(reader, log, services.json(), wording, services.stagedChanges()),
                filter.principal(),
                kinds);
    }

    /** Returns one page. {@code before} is the {@code next} of the page before, a transaction's number, or empty for the first page. */
    public HistoryPageDto page(String before, int limit) {
        Position start = before.isEmpty()
                ? Position.NEWEST
                : before.matches("\\d{1,18}") ? before(Long.parseLong(before)) : Position.parse(before);
        change = start.change();
        version = start.version();
        alarm = start.alarm();
        changeRows.skip(start.shown());
        PeekingIterator<ChangeReader.Step> steps = Iterators.peekingIterator(
                kinds.equals(List.of(ALARM)) ? Collections.<ChangeReader.Step>emptyIterator() : log.below(change));
        List<PeekingIterator<Entry>> others =
                List.of(Iterators.peekingIterator(edits()), Iterators.peekingIterator(alarmsAndCorrections()));
        while (rows.size() < limit && examined < EXAMINED_MAX) {
            Optional<PeekingIterator<Entry>> other = others.stream()
                    .filter(Iterator::hasNext)
                    .max(Comparator.comparing(source -> source.peek().time()));
            if (steps.hasNext()
                    && other.map(one -> !one.peek()
                                    .time()
                                    .isAfter(steps.peek().stored().time()))
                            .orElse(true)) {
                change = steps.peek().stored().index();
                changeRows.add(counted(steps.next())).ifPresent(rows::add);
            } else if (other.isPresent()) {
                examined++;
                other.get().next().take().run();
            } else {
                break;
            }
        }
        boolean hasMore = complete(steps) || others.stream().anyMatch(Iterator::hasNext);
        var page = new HistoryPageDto(rows.stream().map(Supplier::get).toList());
        return hasMore
                ? page.withNext(new Position(change, version, alarm, changeRows.shown()).text())
                : page.withOldest(log.oldest()
                        .map(oldest -> new OldestTransactionDto(oldest.index(), oldest.time()))
                        .orElse(null));
    }

    /** Reads on for the older transactions of the page's staged changes and imports. Returns whether other transactions are left. */
    private boolean complete(PeekingIterator<ChangeReader.Step> steps) {
        boolean hasLeftOne = false;
        while (examined < EXAMINED_MAX
                && steps.hasNext()
                && changeRows.expects(steps.peek().stored().time())) {
            ChangeReader.Step step = counted(steps.next());
            hasLeftOne |= !changeRows.join(step);
            change = hasLeftOne ? change : step.stored().index();
        }
        return hasLeftOne || steps.hasNext();
    }

    private ChangeReader.Step counted(ChangeReader.Step step) {
        examined += 1 + step.bytes() / BYTES_PER_ENTRY;
        return step;
    }

    /** Returns the position of a transaction in all sources. */
    private Position before(long transaction) {
        Optional<Instant> time = services.kernel().store().read(Math.max(1, transaction), 1).stream()
                .findFirst()
                .map(History::time);
        if (time.isEmpty()) {
            return Position.NEWEST;
        }
        ArchiveService.Page older = versions(new ArchiveService.Range(Instant.MIN, time.get()), Long.MAX_VALUE, 1);
        return new Position(
                Math.max(1, transaction),
                older.versions().isEmpty()
                        ? Math.max(1, older.next())
                        : older.versions().getFirst().index() + 1,
                PastAlarms.position(time.get()),
                Map.of());
    }

    /** A removed or hidden target has no versions. */
    private ArchiveService.Page versions(ArchiveService.Range range, long before, int max) {
        var archive = new ArchiveService(services.kernel());
        return filter.target()
                .map(target -> services.kernel()
                                .reads()
                                .find(reader, Action.READ, target)
                                .isPresent()
                        ? archive.versions(reader, target, range, before, max)
                        : new ArchiveService.Page(List.of(), 0))
                .orElseGet(() -> archive.versions(reader, range, before, max));
    }

    private Iterator<Entry> edits() {
        Instant end = filter.until().equals(Instant.MAX)
                ? Instant.MAX
                : filter.until().plusNanos(1);
        return new AbstractIterator<>() {
            private Iterator<DeviceVersion> some = Collections.emptyIterator();
            private long next = kinds.contains(EDIT) && filter.comment().isEmpty() ? version : 0;

            @Override
            protected @Nullable Entry computeNext() {
                if (!some.hasNext() && next > 0) {
                    ArchiveService.Page page =
                            versions(new ArchiveService.Range(filter.since(), end), next, VERSIONS_AT_ONCE);
                    some = page.versions().iterator();
                    next = page.next();
                    if (!some.hasNext() && next > 0) { // the archive has given up its search, so this page does too
                        return new Entry(Instant.MAX, () -> {
                            version = page.next();
                            examined = EXAMINED_MAX;
                        });
                    }
                }
                if (!some.hasNext()) {
                    return endOfData();
                }
                DeviceVersion one = some.next();
                return new Entry(one.time(), () -> take(one));
            }
        };
    }

    /** The edit of an observed target is a transaction too, which is the one that is shown. */
    private void take(DeviceVersion one) {
        version = one.index();
        var edit = new TargetChange(one.model(), one.revision(), one.deviceEdits());
        var authors = new Authors(
                Dtos.each(one.authors(), author -> new Authors.Author(author.user(), author.source())),
                one.hasOtherAuthors());
        if (!one.isObserved()
                && !edit.edits().isEmpty()
                && filter.selects(one.target())
                && log.isAtPath(edit)
                && Wording.names(authors, filter.principal())) {
            HistoryRowDto row =
                    wording.edit(one.time(), one.target(), edit, authors).withEdits(Wording.someEdits(edit));
            rows.add(() -> row);
        }
    }

    /** Alarms and corrections share one position, since both are sorted by their times. */
    private Iterator<Entry> alarmsAndCorrections() {
        boolean isOfAnybody = filter.principal().isEmpty() && filter.comment().isEmpty();
        Stream<PlacedRow> alarms = services.pastAlarms()
                .filter(_ -> kinds.contains(ALARM) && isOfAnybody)
                .map(past -> past.before(reader, filter, alarm))
                .orElseGet(Stream::empty)
                .map(one -> new PlacedRow(one.position(), Wording.alarm(one)));
        Stream<PlacedRow> corrections = kinds.contains(CHANGE) && isOfAnybody
                ? new CorrectionRows(services.kernel(), reader, filter).before(alarm)
                : Stream.empty();
        return Iterators.transform(
                Iterators.mergeSorted(
                        List.of(alarms.iterator(), corrections.iterator()),
                        Comparator.comparing(PlacedRow::position).reversed()),
                one -> new Entry(one.dto().time(), () -> {
                    alarm = one.position();
                    rows.add(one::dto);
                }));
    }
}
