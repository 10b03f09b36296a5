package dev.trimtab.queries.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSet;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class EventReaderTest {
    private static final TargetId OPEN = new TargetId("open");
    private static final TargetId HIDDEN = new TargetId("hidden");
    private static final Principal GUEST = new Principal("guest", Set.of(), "password");

    private static final PolicyDecision WITHOUT_SECRET = new PolicyDecision(List.of(
            new PathRule(PathRule.Effect.ALLOW, Path.ROOT), new PathRule(PathRule.Effect.DENY, Path.parse("/secret"))));

    private TestServer server;
    private ChangeSets changeSets;
    private ChangeRequests requests;
    private Events events;

    @BeforeEach
    void start() {
        var models = TestModels.with("m", """
                module m { yang-version 1.1; namespace 'urn:m'; prefix m;
                  leaf size { type uint32; } leaf secret { type uint32; } }
                """);
        server = new TestServer(models, Plugins.NONE, EventReaderTest::access);
        var history = new History(server.store(), server.targets(), server.models(), EventReaderTest::access);
        var reads = new ReadService(server.targets(), EventReaderTest::access);
        changeSets = new ChangeSets(server.store(), server.service(), reads, Clock.systemUTC());
        var kernel = new Kernel(
                server.store(),
                server.models(),
                server.targets(),
                EventReaderTest::access,
                server.service(),
                reads,
                Clock.systemUTC());
        requests = new ChangeRequests(kernel, changeSets, _ -> Optional.empty(), _ -> {});
        events = new Events(server.store(), history, reads, server.targets(), server.models(), changeSets, requests, 3);
        add(OPEN);
        add(HIDDEN);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /** A guest reads the open target without its secret, and nothing else. */
    private static PolicyDecision access(Principal principal, Action action, TargetId target) {
        if (!principal.equals(GUEST)) {
            return PolicyDecision.EVERYTHING;
        }
        return target.equals(OPEN) ? WITHOUT_SECRET : PolicyDecision.NOTHING;
    }

    private CommitResult add(TargetId target) {
        return server.commit(TestServer.update(
                TargetId.SYSTEM,
                "/system/targets/target[name=" + target + "]",
                "{\"model\": \"m\", \"version\": \"1.0.0\"}"));
    }

    private long set(TargetId target, String leaf, int value) {
        return server.commit(TestServer.update(target, "/" + leaf, String.valueOf(value)))
                .index();
    }

    private EventReader open(Principal principal, long last) {
        return events.open(principal, OptionalLong.of(last));
    }

    private EventReader open(Principal principal) {
        return events.open(principal, OptionalLong.empty());
    }

    /** Reads on until an event is as wanted. */
    private static List<Event> readUntil(EventReader reader, Predicate<Event> wanted) throws InterruptedException {
        List<Event> read = new ArrayList<>();
        while (read.stream().noneMatch(wanted)) {
            read.addAll(reader.next(Duration.ofSeconds(5)));
        }
        return read;
    }

    private static List<Long> transactions(List<Event> events) {
        return events.stream()
                .filter(Event.Committed.class::isInstance)
                .map(event -> ((Event.Committed) event).entry().transaction().index())
                .toList();
    }

    private static Predicate<Event> transaction(long index) {
        return event -> event instanceof Event.Committed(var entry)
                && entry.transaction().index() == index;
    }

    @Test
    void presentStateComesFirst() throws Exception {
        try (EventReader reader = open(TestServer.ADMIN)) {
            List<Event> present = reader.next(Duration.ZERO);

            assertThat(present)
                    .filteredOn(Event.TargetChanged.class::isInstance)
                    .extracting(event -> ((Event.TargetChanged) event).target().target())
                    .containsExactlyInAnyOrder(OPEN, HIDDEN, TargetId.SYSTEM);
            assertThat(present).filteredOn(Event.ModelChanged.class::isInstance).hasSize(2);
            assertThat(present).last().isEqualTo(new Event.Ready(2));
        }
    }

    @Test
    void ownerHearsOfChangeSetsAndNobodyElse() throws Exception {
        ChangeSet old = changeSets.create(TestServer.ADMIN, "old");
        try (EventReader owner = open(TestServer.ADMIN);
                EventReader guest = open(GUEST)) {
            assertThat(owner.next(Duration.ZERO)).contains(new Event.ChangeSetChanged(old));
            assertThat(guest.next(Duration.ZERO)).noneMatch(Event.ChangeSetChanged.class::isInstance);

            ChangeSet renamed = changeSets.rename(TestServer.ADMIN, old.id(), "new");
            assertThat(readUntil(owner, Event.ChangeSetChanged.class::isInstance))
                    .contains(new Event.ChangeSetChanged(renamed));
            changeSets.discard(TestServer.ADMIN, old.id());
            assertThat(readUntil(owner, Event.ChangeSetGone.class::isInstance))
                    .contains(new Event.ChangeSetGone(old.id()));
            assertThat(guest.next(Duration.ofMillis(200))).isEmpty();
        }
    }

    @Test
    void transactionsGoOnWhereTheReaderWas() throws Exception {
        long first = set(OPEN, "size", 1);
        for (int i = 2; i <= 250; i++) {
            set(OPEN, "size", i);
        }

        try (EventReader reader = open(TestServer.ADMIN, first)) {
            List<Event> read = readUntil(reader, transaction(first + 249));

            assertThat(transactions(read)).hasSize(249).isSorted().first().isEqualTo(first + 1);
            assertThat(reader.position()).isEqualTo(first + 249);
        }
    }

    @Test
    void transactionIsToldWhenItsChangesCanBeRead() throws Exception {
        try (EventReader reader = open(TestServer.ADMIN)) {
            reader.next(Duration.ZERO);
            Thread writer = Thread.startVirtualThread(() -> {
                for (int i = 1; i <= 500; i++) {
                    set(OPEN, "size", i);
                }
            });
            for (long last = 2; last < 502; ) {
                for (long index : transactions(reader.next(Duration.ofSeconds(5)))) {
                    assertThat(index).isEqualTo(++last);
                    assertThat(server.targets().require(OPEN).snapshot().transaction())
                            .isGreaterThanOrEqualTo(index);
                }
            }
            writer.join();
        }
    }

    @Test
    void whatIsHiddenIsInNoEvent() throws Exception {
        try (EventReader reader = open(GUEST)) {
            List<Event> read = new ArrayList<>(reader.next(Duration.ZERO));
            set(HIDDEN, "size", 1);
            set(OPEN, "secret", 2);
            answer(set(OPEN, "secret", 3), 2, TargetResult.Status.REFUSED, "secret is 3");
            observe(OPEN, "refused");
            add(new TargetId("late"));
            long seen = set(OPEN, "size", 4);
            read.addAll(readUntil(reader, transaction(seen)));

            assertThat(read)
                    .filteredOn(event -> !(event instanceof Event.ModelChanged))
                    .hasSize(3);
            assertThat(read)
                    .filteredOn(Event.TargetChanged.class::isInstance)
                    .singleElement()
                    .satisfies(event ->
                            assertThat(((Event.TargetChanged) event).state()).isEmpty());
            assertThat(transactions(read)).containsExactly(seen);
            assertThat(((Event.Committed) read.getLast()).entry().transaction().targets())
                    .hasEntrySatisfying(
                            OPEN, change -> assertThat(change.edits()).isEmpty());
        }
    }

    private void answer(long transaction, long revision, TargetResult.Status status, String message) {
        server.store()
                .record(List.of(
                        new TargetResult(OPEN, transaction, new Revision(revision), status, Instant.EPOCH, message)));
    }

    private void observe(TargetId target, String sync) {
        Path leaf = Path.parse("/system/targets/target[name=" + target + "]/state/sync");
        server.targets().report(TargetId.SYSTEM, List.of(new Edit.Put(leaf, "\"" + sync + "\"", null)), Instant.now());
    }

    @Test
    void answersOfBackendsAreToldOnceAndAlsoToOlderTransactions() throws Exception {
        long old = set(OPEN, "size", 1);
        answer(old, 1, TargetResult.Status.REFUSED, "full");

        try (EventReader reader = open(TestServer.ADMIN)) {
            List<Event> present = reader.next(Duration.ZERO);
            answer(old, 1, TargetResult.Status.REFUSED, "full");
            answer(old, 1, TargetResult.Status.APPLIED, "");
            List<Event> news = readUntil(reader, Event.Answered.class::isInstance);

            assertThat(statuses(present)).containsExactly(TargetResult.Status.REFUSED);
            assertThat(statuses(news)).containsExactly(TargetResult.Status.APPLIED);
        }
    }

    private static List<TargetResult.Status> statuses(List<Event> events) {
        return events.stream()
                .filter(Event.Answered.class::isInstance)
                .map(event -> ((Event.Answered) event).result().status())
                .toList();
    }

    @Test
    void targetsAreToldWhenTheyComeStandOtherwiseAndGo() throws Exception {
        var late = new TargetId("late");
        try (EventReader reader = open(TestServer.ADMIN)) {
            reader.next(Duration.ZERO);

            add(late);
            Event.TargetChanged came = readUntil(reader, late);
            observe(late, "in-sync");
            Event.TargetChanged changed = readUntil(reader, late);
            server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets/target[name=late]")));
            List<Event> end = readUntil(reader, Event.TargetGone.class::isInstance);

            assertThat(came.state()).isEmpty();
            assertThat(changed.state())
                    .hasValueSatisfying(state -> assertThat(state).contains("in-sync"));
            assertThat(end).contains(new Event.TargetGone(late));
        }
    }

    @Test
    void firstTargetOfAllIsToldToo() throws Exception {
        server.commit(new Operation.Delete(TargetId.SYSTEM, Path.parse("/system/targets")));
        try (EventReader reader = open(TestServer.ADMIN)) {
            reader.next(Duration.ZERO);
            add(OPEN);

            assertThat(readUntil(reader, OPEN).target().model()).isNotNull();
        }
    }

    private static Event.TargetChanged readUntil(EventReader reader, TargetId target) throws InterruptedException {
        return (Event.TargetChanged) readUntil(reader, is(target)).stream()
                .filter(is(target))
                .findFirst()
                .orElseThrow();
    }

    private static Predicate<Event> is(TargetId target) {
        return event -> event instanceof Event.TargetChanged(var snapshot, var _)
                && snapshot.target().equals(target);
    }

    @Test
    void slowReaderHearsTheEndOfWhatChangedOften() throws Exception {
        try (EventReader reader = open(TestServer.ADMIN)) {
            reader.next(Duration.ZERO);
            for (int i = 0; i < 5000; i++) { // more than the feed holds
                observe(OPEN, i % 2 == 0 ? "pending" : "refused");
            }
            observe(OPEN, "in-sync");

            List<Event> news = readUntil(reader, is(OPEN));

            assertThat(news)
                    .singleElement()
                    .satisfies(event -> assertThat(((Event.TargetChanged) event).state())
                            .hasValueSatisfying(state -> assertThat(state).contains("in-sync")));
        }
    }

    @Test
    void transactionThatTheLogDoesNotHaveIsMissed() throws Exception {
        try (EventReader reader = open(TestServer.ADMIN, 1000)) {
            assertThat(reader.next(Duration.ZERO)).contains(new Event.Missed(2), new Event.Ready(2));
        }
    }

    @Test
    void numberOfReadersIsBoundedForEachAndTogether() {
        try (EventReader _ = open(GUEST)) {
            EventReader second = open(GUEST);
            assertThrottled(GUEST, "you have 2 readers");
            try (EventReader _ = open(TestServer.ADMIN)) {
                assertThrottled(TestServer.ADMIN, "the server has 3 readers");
            }
            second.close();
            second.close();
            open(GUEST).close();
        }
    }

    @Test
    void aFewUsersCannotTakeAllReaders() {
        var history = new History(server.store(), server.targets(), server.models(), EventReaderTest::access);
        var reads = new ReadService(server.targets(), EventReaderTest::access);
        events =
                new Events(server.store(), history, reads, server.targets(), server.models(), changeSets, requests, 40);
        List<EventReader> readers = new ArrayList<>();
        Map<String, Integer> shares = new TreeMap<>(Map.of("a", 20, "b", 10, "c", 2, "d", 2));

        shares.forEach((name, share) -> {
            var user = new Principal(name, Set.of(), "password");
            IntStream.range(0, share).forEach(_ -> readers.add(open(user)));
            assertThrottled(user, "are kept for others");
        });

        open(GUEST).close();
        readers.forEach(EventReader::close);
    }

    private void assertThrottled(Principal reader, String reason) {
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> open(reader))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Throttled.class))
                .withMessageContaining(reason);
    }

    @Test
    void readingEndsWithTheServer() throws Exception {
        try (EventReader reader = open(GUEST)) {
            reader.next(Duration.ZERO);
            Thread.startVirtualThread(server.targets().feed()::close);

            assertThatExceptionOfType(FailureException.class)
                    .isThrownBy(() -> readUntil(reader, _ -> false))
                    .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Unavailable.class));
        }
    }
}
