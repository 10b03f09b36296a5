package dev.trimtab.reviews.changeset;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.PathRule;
import dev.trimtab.core.authz.PolicyDecision;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Mistake;
import dev.trimtab.core.command.MistakesException;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.command.Terms;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.transaction.TestModels;
import dev.trimtab.core.transaction.TestServer;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Drafts from the first edit to the commit, and what others see of them. */
final class ChangeSetsTest {
    private static final TargetId HOUSE = new TargetId("house");
    private static final Principal ANN = new Principal("ann", Set.of("staff"), "password");
    /** May change lamps only, and does not see what is secret. */
    private static final Principal BOB = new Principal("bob", Set.of(), "password");

    private static final ChangeSets.Commit COMMIT = new ChangeSets.Commit(Terms.NONE, null, false, () -> false);

    private TestServer server;
    private ChangeSets sets;
    private Instant now = Instant.parse("2026-12-01T12:00:00Z");
    /** What others do when Ann's change has been reviewed and is about to be committed. */
    private Runnable meanwhile = () -> {};

    private boolean bobMayWrite = true;
    private boolean bobMayRead = true;

    @BeforeEach
    void start() {
        var models = TestModels.with("m", """
                module m { yang-version 1.1; namespace 'urn:m'; prefix m;
                  list lamp { key name; leaf name { type string; } leaf watts { type uint8; must '. < 100'; }
                    leaf colour { type string; } leaf secret { type string; }
                    leaf room { type leafref { path '/room/name'; } } }
                  list room { key name; leaf name { type string; } leaf note { type string; } } }
                """);
        server = new TestServer(models, Plugins.NONE, this::access);
        sets = new ChangeSets(
                server.store(), server.service(), new ReadService(server.targets(), this::access), () -> now);
        server.commit(
                replace(TargetId.SYSTEM, "/system/targets/target[name=house]", "{'model': 'm', 'version': '1.0.0'}"));
        server.commit(replace(HOUSE, "/lamp[name=a]", "{'watts': 10, 'colour': 'red', 'secret': 'x'}"));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private PolicyDecision access(Principal principal, Action action, TargetId target) {
        if (principal.equals(ANN) && action == Action.WRITE) {
            Runnable once = meanwhile;
            meanwhile = () -> {};
            once.run();
        }
        if (!principal.equals(BOB)) {
            return PolicyDecision.EVERYTHING;
        }
        if (!target.equals(HOUSE)
                || !((action == Action.WRITE || action == Action.PROPOSE) ? bobMayWrite : bobMayRead)) {
            return PolicyDecision.NOTHING;
        }
        return new PolicyDecision(List.of(
                new PathRule(PathRule.Effect.ALLOW, Path.parse("/lamp")),
                new PathRule(PathRule.Effect.DENY, Path.parse("/lamp/secret"))));
    }

    private static Value json(String text) {
        return new Value.Json(text.replace('\'', '"').getBytes(StandardCharsets.UTF_8), false);
    }

    private static Operation update(String path, String value) {
        return new Operation.Update(HOUSE, Path.parse(path), json(value));
    }

    private static Operation replace(TargetId target, String path, String value) {
        return new Operation.Replace(target, Path.parse(path), json(value));
    }

    private static Operation create(String path, String value) {
        return new Operation.Create(HOUSE, Path.parse(path), json(value));
    }

    private static Operation delete(String path) {
        return new Operation.Delete(HOUSE, Path.parse(path));
    }

    private String begin(Principal owner, Operation... operations) {
        String id = sets.create(owner, "").id();
        for (Operation operation : operations) {
            sets.add(owner, id, List.of(operation));
        }
        return id;
    }

    private List<String> edits(Principal owner, String id) {
        return sets.review(owner, id).preview().changes().values().stream()
                .flatMap(change -> change.edits().stream())
                .map(ChangeSetsTest::text)
                .toList();
    }

    private static String text(Edit edit) {
        return edit.path() + " " + edit.before() + " " + (edit instanceof Edit.Put put ? put.json() : "gone");
    }

    private String present(String path) {
        return new ReadService(server.targets(), this::access)
                .read(ANN, Action.READ, HOUSE).find(Path.parse(path), Content.CONFIG, false).stream()
                        .map(match -> match.node().body().toString())
                        .findFirst()
                        .orElse("");
    }

    @Test
    void whatIsTypedLetterByLetterIsOneChange() {
        String id = begin(
                ANN,
                update("/lamp[name=a]/colour", "'b'"),
                update("/lamp[name=a]/watts", "11"),
                update("/lamp[name=a]/colour", "'bl'"),
                update("/lamp[name=a]/colour", "'blue'"));

        assertThat(sets.require(ANN, id).changes())
                .extracting(ChangeSet.Change::number, ChangeSet.Change::before)
                .containsExactly(tuple(2L, "10"), tuple(4L, "\"red\""));
        assertThat(edits(ANN, id))
                .containsExactlyInAnyOrder("/lamp[name=a]/colour \"red\" \"blue\"", "/lamp[name=a]/watts 10 11");
    }

    @Test
    void mergeTakesAnEarlierOneOutOnlyIfItOverwritesAllOfIt() {
        String id = begin(
                ANN,
                update("/lamp[name=a]", "{'watts': 1}"),
                update("/lamp[name=a]", "{'watts': 2, 'colour': 'blue'}"),
                update("/lamp[name=a]", "{'colour': 'green'}"));

        assertThat(sets.require(ANN, id).changes())
                .extracting(ChangeSet.Change::number)
                .containsExactly(2L, 3L);
        assertThat(sets.require(ANN, id).changes().getLast().before())
                .isEqualTo("{\"m:name\":\"a\",\"m:colour\":\"red\"}");
        assertThat(edits(ANN, id)).contains("/lamp[name=a]/colour \"red\" \"green\"");
    }

    @Test
    void whatWasCreatedAndDeletedAgainLeavesNothing() {
        String id = begin(
                ANN,
                create("/lamp[name=b]", "{'watts': 1}"),
                update("/lamp[name=b]/colour", "'red'"),
                delete("/lamp[name=b]"));

        assertThat(sets.require(ANN, id).changes()).isEmpty();
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> sets.commit(ANN, id, COMMIT))
                .withMessageContaining("has no operations");
    }

    @Test
    void entryOfAListThatWasReplacedAsAWholeCanBeDeletedAgain() {
        String id = begin(
                ANN, replace(HOUSE, "/room", "[{'name': 'hall'}, {'name': 'attic'}]"), delete("/room[name=attic]"));

        assertThat(edits(ANN, id)).singleElement().asString().contains("hall");
        sets.add(ANN, id, List.of(replace(HOUSE, "/room", "[{'name': 'attic'}]")));
        assertThat(sets.require(ANN, id).changes()).hasSize(1);
        assertThat(edits(ANN, id)).singleElement().asString().contains("attic");
    }

    @Test
    void restoredPlaceIsAsItWasWhateverChangedIt() {
        String id = begin(
                ANN,
                update("/lamp[name=a]", "{'watts': 11, 'colour': 'blue'}"),
                create("/lamp[name=b]", "{'watts': 1}"),
                update("/room[name=hall]/note", "'x'"));

        sets.restore(ANN, id, HOUSE, Path.parse("/lamp[name=a]/colour"));
        assertThat(edits(ANN, id)).contains("/lamp[name=a]/watts 10 11").noneMatch(edit -> edit.contains("colour"));

        sets.restore(ANN, id, HOUSE, Path.parse("/m:lamp"));
        assertThat(sets.require(ANN, id).changes()).hasSize(1);
        assertThat(edits(ANN, id)).singleElement().asString().contains("/room[name=hall]");

        sets.restore(ANN, id, HOUSE, Path.ROOT);
        assertThat(sets.require(ANN, id).changes()).isEmpty();
    }

    @Test
    void draftMayBeInvalidAndIsNotCommittedThen() {
        String id = begin(ANN, update("/lamp[name=a]", "{'watts': 200, 'room': 'attic'}"));

        Review review = sets.review(ANN, id);
        assertThat(review.mistakes())
                .singleElement()
                .extracting(Mistake::operation)
                .isEqualTo(1);
        assertThat(edits(ANN, id)).hasSize(2);
        assertThatExceptionOfType(MistakesException.class).isThrownBy(() -> sets.commit(ANN, id, COMMIT));
        assertThat(sets.require(ANN, id).changes()).hasSize(1);

        sets.add(ANN, id, List.of(update("/lamp[name=a]/watts", "20"), create("/room[name=attic]", "{}")));
        assertThat(sets.review(ANN, id).mistakes()).isEmpty();
        assertThat(sets.commit(ANN, id, COMMIT).index()).isPositive();
        assertThat(present("/lamp[name=a]/watts")).isEqualTo("20");
    }

    @Test
    void valueOfAWrongTypeIsRefusedWithAllThatCameWithIt() {
        String id = begin(ANN, update("/lamp[name=a]/watts", "1"));

        var refusal = catchThrowableOfType(
                MistakesException.class,
                () -> sets.add(
                        ANN,
                        id,
                        List.of(
                                update("/lamp[name=a]/colour", "'blue'"),
                                update("/lamp[name=a]/watts", "'many'"),
                                update("/door", "1"),
                                create("/lamp[name=a]", "{}"),
                                delete("/lamp[name=*]"))));

        assertThat(refusal.mistakes()).extracting(Mistake::operation).contains(2, 3, 4);
        assertThat(sets.require(ANN, id).changes()).hasSize(1);
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> sets.add(ANN, id, List.of(delete("/lamp[name=*]"))));
    }

    @Test
    void changeSetsOfOthersDoNotExist() {
        String id = begin(ANN, update("/lamp[name=a]/watts", "1"));

        assertThat(sets.all(BOB)).isEmpty();
        assertThat(sets.all(new Principal("ann/" + id, Set.of(), "password"))).isEmpty();
        for (Runnable attempt : List.<Runnable>of(
                () -> sets.require(BOB, id),
                () -> sets.add(BOB, id, List.of(update("/lamp[name=a]/watts", "2"))),
                () -> sets.review(BOB, id),
                () -> sets.find(BOB, id, HOUSE),
                () -> sets.discard(BOB, id),
                () -> sets.commit(BOB, id, COMMIT))) {
            assertThatExceptionOfType(FailureException.class)
                    .isThrownBy(attempt::run)
                    .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.NotFound.class));
        }
        assertThat(sets.all(ANN)).hasSize(1);
    }

    @Test
    void rightsCountAtEachEditAndAtTheCommit() {
        String id = begin(BOB, update("/lamp[name=a]/watts", "1"));

        assertThatExceptionOfType(MistakesException.class)
                .isThrownBy(() -> sets.add(BOB, id, List.of(update("/room[name=hall]/note", "'x'"))))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Denied.class));
        assertThatExceptionOfType(MistakesException.class)
                .isThrownBy(() -> sets.add(
                        BOB,
                        id,
                        List.of(replace(TargetId.SYSTEM, "/system/targets/target[name=house]/version", "'2'"))))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.NotFound.class));
        bobMayWrite = false;
        assertThatExceptionOfType(MistakesException.class)
                .isThrownBy(() -> sets.commit(BOB, id, COMMIT))
                .satisfies(e -> assertThat(e.failure()).isInstanceOf(Failure.Denied.class));
        assertThat(present("/lamp[name=a]/watts")).isEqualTo("10");
    }

    @Test
    void whatItsOwnerMayNotReadIsInNoAnswer() {
        String id = begin(BOB, delete("/lamp[name=a]/colour"));
        assertThat(sets.require(BOB, id).changes().getFirst().before()).isEqualTo("\"red\"");
        assertThat(sets.find(BOB, id, HOUSE)
                        .orElseThrow()
                        .find(Path.parse("/lamp[name=a]/secret"), Content.CONFIG, false))
                .isEmpty();

        server.commit(update("/lamp[name=a]/secret", "'y'"));

        assertThat(sets.review(BOB, id).conflicts()).isEmpty();
        assertThat(edits(BOB, id)).containsExactly("/lamp[name=a]/colour \"red\" gone");

        bobMayRead = false;
        sets.rename(BOB, id, "reviewed anew");
        assertThat(sets.require(BOB, id).changes().getFirst().before()).isNull();
        assertThat(sets.review(BOB, id).conflicts()).isEmpty();
        assertThat(edits(BOB, id)).isEmpty();
    }

    @Test
    void whatOthersChangedIsAConflictPlaceByPlace() {
        String id = begin(
                ANN,
                update("/lamp[name=a]", "{'watts': 11, 'colour': 'blue'}"),
                create("/lamp[name=b]", "{'watts': 1}"),
                create("/lamp[name=c]", "{'watts': 1}"),
                create("/room[name=hall]", "{}"));
        server.commit(
                update("/lamp[name=a]", "{'colour': 'green', 'secret': 'z', 'watts': 11}"),
                create("/lamp[name=b]", "{'watts': 2}"),
                create("/lamp[name=c]", "{'watts': 1}"));

        var refusal = catchThrowableOfType(ConflictsException.class, () -> sets.commit(ANN, id, COMMIT));

        assertThat(refusal.conflicts())
                .containsExactly(
                        new Conflict(HOUSE, Path.parse("/lamp[name=a]/colour"), "\"red\"", "\"green\"", "\"blue\""),
                        new Conflict(
                                HOUSE,
                                Path.parse("/lamp[name=b]"),
                                null,
                                "{\"m:name\":\"b\",\"m:watts\":2}",
                                "{\"m:name\":\"b\",\"m:watts\":1}"));
        CommitResult forced =
                sets.commit(ANN, id, new ChangeSets.Commit(new Terms("mine", "", false), null, true, () -> false));
        assertThat(forced.index()).isPositive();
        assertThat(present("/lamp[name=a]/colour")).isEqualTo("blue");
        assertThat(present("/lamp[name=a]/secret")).isEqualTo("z");
        assertThat(present("/lamp[name=b]/watts")).isEqualTo("1");
    }

    @Test
    void conflictCannotSlipInBetweenReviewAndCommit() {
        String id = begin(ANN, update("/lamp[name=a]/colour", "'blue'"));
        sets.review(ANN, id);
        meanwhile = () -> server.commit(update("/lamp[name=a]/colour", "'green'"));

        assertThatExceptionOfType(ConflictsException.class).isThrownBy(() -> sets.commit(ANN, id, COMMIT));
        assertThat(present("/lamp[name=a]/colour")).isEqualTo("green");
    }

    @Test
    void changeOfAnotherPlaceMeanwhileDoesNotStopTheCommit() {
        String id = begin(ANN, update("/lamp[name=a]/colour", "'blue'"));
        sets.review(ANN, id);
        meanwhile = () -> server.commit(update("/lamp[name=a]/watts", "42"));

        assertThat(sets.commit(ANN, id, COMMIT).index()).isPositive();
        assertThat(present("/lamp[name=a]/colour")).isEqualTo("blue");
        assertThat(present("/lamp[name=a]/watts")).isEqualTo("42");
    }

    @Test
    void editFromAnotherWindowMeanwhileStopsTheCommit() {
        String id = begin(ANN, update("/lamp[name=a]/colour", "'blue'"));
        sets.review(ANN, id);
        meanwhile = () -> sets.add(ANN, id, List.of(update("/lamp[name=a]/watts", "42")));

        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> sets.commit(ANN, id, COMMIT))
                .withMessageContaining("edited elsewhere");
        assertThat(sets.require(ANN, id).changes()).hasSize(2);
        assertThat(present("/lamp[name=a]/colour")).isEqualTo("red");
    }

    @Test
    void dryRunKeepsTheChangeSet() {
        String id = begin(ANN, update("/lamp[name=a]/watts", "1"));

        CommitResult result =
                sets.commit(ANN, id, new ChangeSets.Commit(new Terms("", "", true), null, false, () -> false));

        assertThat(result.index()).isZero();
        assertThat(result.targets()).containsOnlyKeys(HOUSE);
        assertThat(sets.require(ANN, id).changes()).hasSize(1);
    }

    @Test
    void changeSetThatChangesNothingAnyMoreIsGoneAfterItsCommit() {
        String id = begin(ANN, update("/lamp[name=a]/watts", "1"));
        server.commit(update("/lamp[name=a]/watts", "1"));
        long before = server.store().lastIndex();

        assertThat(sets.commit(ANN, id, COMMIT).index()).isZero();

        assertThat(sets.all(ANN)).isEmpty();
        assertThat(server.store().lastIndex()).isEqualTo(before);
    }

    @Test
    void changeSetEndsThirtyDaysAfterItsLastEdit() {
        String id = begin(ANN);
        now = now.plus(Duration.ofDays(29));
        sets.rename(ANN, id, "still here");
        now = now.plus(Duration.ofDays(30)).minusSeconds(1);
        assertThat(sets.all(ANN)).hasSize(1);

        now = now.plusSeconds(1);

        assertThat(sets.all(ANN)).isEmpty();
        assertThatExceptionOfType(FailureException.class).isThrownBy(() -> sets.require(ANN, id));
        begin(BOB);
        assertThat(server.store().records("")).as("the clock may be wrong").hasSize(2);

        now = now.plusSeconds(1);
        new Drafts(server.store(), () -> now).create("carl", sets.all(BOB).getFirst(), now);
        assertThat(server.store().records(Drafts.prefix(ANN.subject())))
                .as("the oldest goes after a start")
                .isEmpty();
    }

    @Test
    void changeSetIsBackWhenAClockThatWasAheadIsCorrected() {
        begin(ANN);
        now = now.plus(Duration.ofDays(400));
        begin(BOB);
        begin(BOB);
        now = now.minus(Duration.ofDays(400));

        assertThat(sets.all(ANN)).hasSize(1);
    }

    @Test
    void numberAndSizeAreBounded() {
        for (int i = 0; i < ChangeSets.SETS_MAX; i++) {
            begin(ANN);
        }
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> begin(ANN))
                .withMessageContaining("you have 50 drafts");
        String id = begin(BOB);
        String long1 = "'" + "x".repeat(ChangeSets.BYTES_MAX) + "'";
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> sets.add(BOB, id, List.of(update("/lamp[name=a]/colour", long1))))
                .withMessageContaining("at most 1000000");
        assertThat(sets.require(BOB, id).changes()).isEmpty();
        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> sets.create(BOB, "x".repeat(201)))
                .withMessageContaining("at most 200");
    }

    @Test
    void changeSetsOfOnePrincipalLeaveRoomForThoseOfOthers() {
        String text = "'" + "x".repeat(900_000) + "'";
        for (int i = 0; i < 4; i++) {
            sets.add(ANN, begin(ANN), List.of(update("/lamp[name=a]/colour", text)));
        }
        String last = begin(ANN);

        assertThatExceptionOfType(FailureException.class)
                .isThrownBy(() -> sets.add(ANN, last, List.of(update("/lamp[name=a]/colour", text))))
                .withMessageContaining("at most 4000000 bytes together");
        assertThat(sets.add(BOB, begin(BOB), List.of(update("/lamp[name=a]/colour", text)))
                        .changes())
                .hasSize(1);
    }

    @Test
    void editsFromTwoWindowsAllCount() throws Exception {
        String id = begin(ANN);
        List<Callable<ChangeSet>> windows = IntStream.range(0, 8)
                .<Callable<ChangeSet>>mapToObj(i ->
                        () -> sets.add(ANN, id, List.of(create("/room[name=r" + i + "]", "{}"))))
                .toList();

        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (var window : threads.invokeAll(windows)) {
                window.get();
            }
        }

        assertThat(sets.require(ANN, id).changes())
                .extracting(ChangeSet.Change::number)
                .containsExactly(1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L);
        assertThat(sets.versions(ANN)).isEqualTo(Map.of(id, 9L));
    }

    @Test
    void repeatedCommitWithItsIdempotencyKeyGetsTheFirstOnesResult() {
        String id = begin(ANN, update("/lamp[name=a]/watts", "11"));
        var commit = new ChangeSets.Commit(new Terms("", "key-1", false), null, false, () -> false);
        CommitResult first = sets.commit(ANN, id, commit);

        assertThat(sets.commit(ANN, id, commit).index()).isEqualTo(first.index());
        assertThat(server.store().lastIndex()).isEqualTo(first.index());
        for (Callable<CommitResult> other : List.<Callable<CommitResult>>of(
                () -> sets.commit(BOB, id, commit), () -> sets.commit(ANN, id, COMMIT))) {
            assertThat(catchThrowableOfType(FailureException.class, other::call).failure())
                    .isInstanceOf(Failure.NotFound.class);
        }
    }

    @Test
    void objectThatWasDeletedMeanwhileIsAConflictAndDoesNotComeBack() {
        server.commit(replace(HOUSE, "/room[name=hall]", "{}"));
        String id = begin(ANN, update("/room[name=hall]/note", "'w'"));
        server.commit(delete("/room[name=hall]"));
        sets.add(ANN, id, List.of(update("/room[name=hall]/note", "'wide'")));

        assertThat(sets.review(ANN, id).conflicts()).singleElement().satisfies(conflict -> {
            assertThat(conflict.path()).hasToString("/room[name=hall]");
            assertThat(conflict.now()).isNull();
            assertThat(conflict.mine()).contains("wide");
        });
        assertThatThrownBy(() -> sets.commit(ANN, id, COMMIT)).isInstanceOf(ConflictsException.class);
        assertThat(present("/room[name=hall]/name")).isEmpty();

        sets.add(ANN, id, List.of(replace(HOUSE, "/room[name=hall]", "{'note': 'wide'}")));
        sets.commit(ANN, id, COMMIT);
        assertThat(present("/room[name=hall]/note")).isEqualTo("wide");
    }

    @Test
    void objectThatAChangeSetMakesByOneOfItsLeavesIsNoConflict() {
        String id = begin(ANN, update("/room[name=new]/note", "'n'"), update("/room[name=new]/note", "'new'"));

        assertThat(sets.review(ANN, id).conflicts()).isEmpty();
    }

    @Test
    void changeSetThatWasStoredWithoutWhatItsChangesAreWithinIsRead() {
        String stored = """
                {"v":1,"edited":"2026-12-01T12:00:00Z","created":"2026-12-01T12:00:00Z","title":"","next":2,"changes":[\
                {"number":"1","target":"house","path":"/lamp[name=a]/watts","operation":"update","value":"11","before":"10"}]}""";

        ChangeSet set = ChangeSetCodec.decode("old", stored.getBytes(StandardCharsets.UTF_8));

        assertThat(set.changes().getFirst().within()).isEqualTo(Path.ROOT);
        assertThat(ChangeSetCodec.encode(set)).asString(StandardCharsets.UTF_8).isEqualTo(stored);
    }
}
