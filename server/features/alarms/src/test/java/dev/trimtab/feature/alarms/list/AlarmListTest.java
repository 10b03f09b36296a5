package dev.trimtab.feature.alarms.list;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.Preconditions;
import com.google.common.collect.Iterables;
import dev.trimtab.api.rest.RestFixture;
import dev.trimtab.connections.AgeLimit;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.authz.Source;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.HistoryFilter;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.timeline.PastAlarms;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list with a clock that the test moves. */
class AlarmListTest {
    private static final AlarmType TYPE = new AlarmType("fault", "Mend it.");
    private static final TargetId ACME = new TargetId("acme");
    private static final Resource BERLIN = Resource.parse("acme:/site[site-id=berlin]");
    private static final Finding FAULT = new Finding(
            TYPE.at(Resource.parse("acme:/site[site-id=berlin]/upf[upf-id=a]")), Severity.MINOR, "It is down");

    private static RestFixture rest;

    private final ConfigStore store = ConfigStore.inMemory();
    private final List<Shelf> shelves = new ArrayList<>();
    private Instant now = Instant.parse("2026-12-27T10:00:00Z");
    private long nanos;
    private AlarmHistory history;
    private AlarmList list;
    private Debounce debounce;

    @BeforeAll
    static void serve(@TempDir java.nio.file.Path folder) {
        rest = new RestFixture(folder);
    }

    @AfterAll
    static void stop() {
        rest.close();
    }

    @BeforeEach
    void lead() {
        history =
                new AlarmHistory(store, rest.platform.kernel(), () -> now, new AgeLimit(() -> now, () -> nanos), 5000);
        list = new AlarmList(
                store,
                history,
                new AlarmTree(rest.platform.kernel().targets(), () -> now),
                List.of(TYPE),
                () -> List.copyOf(shelves),
                new AgeLimit(() -> now, () -> nanos));
        debounce = new Debounce();
    }

    private void check(Consumer<Findings> source) {
        var check = new Check(list::isRaised);
        source.accept(check);
        list.update(Set.of(TYPE.name()), debounce, check);
        list.maintain();
    }

    private void find(Finding... findings) {
        check(check -> Stream.of(findings).forEach(check::raise));
    }

    private void pass(long seconds) {
        now = now.plusSeconds(seconds);
        nanos += Duration.ofSeconds(seconds).toNanos();
    }

    private Alarm only() {
        return Iterables.getOnlyElement(list.all());
    }

    private void say(String state) {
        list.change(FAULT.id(), (alarm, time) -> alarm.withOperatorState(state, "admin", "", time));
    }

    private static JsonNode shown() {
        return rest.get("/system/v1.0.x/system/system/alarms").json();
    }

    @Test
    void anAlarmLastsAsLongAsItsCauseAndIsForgottenAfterADay() {
        find(FAULT);
        assertThat(shown().at("/alarm-list/alarm/0/alarm-text").asText()).isEqualTo("It is down");

        find();
        assertThat(shown().at("/alarm-list/alarm/0/is-cleared").asBoolean()).isTrue();

        pass(86_401);
        find();
        assertThat(shown().at("/alarm-list/alarm")).isEmpty();
        assertThat(store.records("alarms/list/")).isEmpty();
    }

    @Test
    void aClearedAlarmOutlastsAJumpOfTheClock() {
        find(FAULT);
        find();

        now = now.plus(Duration.ofDays(400));
        find();

        assertThat(only().isRaised()).isFalse();
    }

    @Test
    void aDelayBeginsAgainAfterABreak() {
        Finding slow = FAULT.after(Duration.ofSeconds(30));
        find(slow);
        pass(29);
        find();
        find(slow);
        pass(29);
        find(slow);
        assertThat(list.all()).isEmpty();

        pass(1);
        find(slow);
        assertThat(only().isRaised()).isTrue();
    }

    @Test
    void whatCannotBeReadIsNotCleared() {
        find(FAULT);
        pass(3600);
        check(check -> check.keep(_ -> true));
        check(check -> check.keepBriefly(_ -> true));
        pass(59);
        check(check -> check.keepBriefly(_ -> true));
        assertThat(only().isRaised()).isTrue();

        pass(1);
        check(check -> check.keepBriefly(_ -> true));
        assertThat(only().isRaised()).isFalse();
    }

    @Test
    void aFaultThatFlapsChangesItsAlarmAFewTimes() {
        Set<Alarm> versions = new HashSet<>();
        for (int i = 0; i < 3000; i++) {
            now = now.plusMillis(100);
            find(i % 2 == 0 ? new Finding[] {FAULT} : new Finding[0]);
            versions.add(only());
        }
        assertThat(versions).hasSize(3);
        assertThat(only().isRaised()).isTrue();

        pass(60);
        find();
        assertThat(only().isRaised()).isFalse();
    }

    @Test
    void anAcknowledgementEndsWhenTheAlarmGetsWorseOrComesBackLater() {
        find(FAULT);
        say("ack");
        find();
        pass(5);
        find(FAULT);
        assertThat(only().operatorState()).isEqualTo("ack");

        var worse = new Finding(FAULT.id(), Severity.MAJOR, "It is worse");
        find(worse);
        assertThat(only().operatorState()).isEqualTo("none");

        say("closed");
        pass(600);
        find();
        pass(600);
        find(worse);
        assertThat(only().needsSomebody()).isTrue();
    }

    @Test
    void theNextLeaderHasWhatPeopleSaidAndWhatIsBeneathWhat() {
        Finding cause = new Finding(TYPE.at(BERLIN), Severity.CRITICAL, "It is lost").causingAllBelow();
        find(FAULT, cause);
        say("ack");
        list.change(FAULT.id(), (alarm, time) -> alarm.shelved(new Alarm.Shelving("", time.plusSeconds(60))));
        List<Alarm> before = list.all();

        lead();
        check(check -> check.keep(_ -> true));

        assertThat(list.all()).containsExactlyInAnyOrderElementsOf(before);
        assertThat(AlarmGroup.of(list.all()))
                .singleElement()
                .satisfies(group -> assertThat(group.beneath()).hasSize(1));
        assertThat(shown().at("/shelved-alarms/shelved-alarm/0/related-alarm/0/resource")
                        .asText())
                .isEqualTo(BERLIN.toString());

        pass(60);
        find(FAULT);
        assertThat(AlarmGroup.of(
                        list.all().stream().filter(Alarm::needsSomebody).toList()))
                .singleElement()
                .satisfies(group -> assertThat(group.top().parent()).isNull());
        assertThat(shown().at("/shelved-alarms/shelved-alarm")).isEmpty();
    }

    @Test
    void aShelfMatchesWhatIsBelowItsResourceUntilItEnds() {
        var elsewhere = new Finding(
                TYPE.at(Resource.parse("acme:/site[site-id=berlin-2]/upf[upf-id=a]")), Severity.MINOR, "other");
        var above = new Finding(TYPE.at(Resource.of(ACME)), Severity.MINOR, "above");
        shelves.add(new Shelf("works", List.of(BERLIN.toString()), Selection.NONE, Set.of(), now.plusSeconds(60)));

        find(FAULT, elsewhere, above);
        assertThat(list.all())
                .filteredOn(Alarm::needsSomebody)
                .extracting(Alarm::text)
                .containsExactlyInAnyOrder("other", "above");

        pass(60);
        list.maintain();
        assertThat(list.all()).allMatch(Alarm::needsSomebody);
    }

    @Test
    void otherSystemsTextsAndNamesAreShownWhateverTheyHave() {
        String odd = "a]b[c=/\\ \"ä\" \u0000\n\uD800";
        Path path = Path.of(new PathElement("site", Map.of("site-id", "a]/b\\ c")));

        find(
                new Finding(TYPE.at(Resource.of(ACME, path), odd), Severity.MAJOR, odd.repeat(500)),
                new Finding(TYPE.at(BERLIN, "*"), Severity.MAJOR, ""));
        lead();

        assertThat(shown().at("/alarm-list/alarm")).hasSize(2);
        assertThat(list.all()).extracting(alarm -> alarm.id().resource().path()).contains(path);
    }

    @Test
    void oneTargetCannotCrowdOutTheOthers() {
        var check = new Check(_ -> false);
        for (int i = 0; i <= Check.FOUND_MAX; i++) {
            check.raise(new Finding(TYPE.at(BERLIN, "n" + i), Severity.WARNING, ""));
        }
        AlarmId other = TYPE.at(Resource.parse("umbrella:/"));
        check.raise(new Finding(other, Severity.MAJOR, ""));

        assertThat(check.hasOverflowed()).isTrue();
        assertThat(check.found()).hasSize(Check.FOUND_MAX + 1).containsKey(other);
    }

    @Test
    void aSourceThatFailsKeepsItsAlarmsAndTheListIsNotFresh() throws InterruptedException {
        var isBroken = new AtomicBoolean();
        var runner = new SourceRunner(
                new AlarmSource() {
                    @Override
                    public String name() {
                        return "lamps";
                    }

                    @Override
                    public List<AlarmType> types() {
                        return List.of(TYPE);
                    }

                    @Override
                    public void check(Findings findings) {
                        Preconditions.checkState(!isBroken.get());
                        findings.raise(FAULT);
                    }
                },
                list,
                rest.platform.kernel().targets());
        assertThat(runner.unchecked()).contains("The check of lamps has not run yet.");
        runner.check();
        assertThat(runner.unchecked()).isEmpty();

        isBroken.set(true);
        assertThatThrownBy(runner::check).isInstanceOf(IllegalStateException.class);

        assertThat(runner.unchecked()).contains("The check of lamps has failed.");
        assertThat(only().isRaised()).isTrue();
    }

    @Test
    void anotherSourceMayKnowTheCause() {
        var cause = new Finding(TYPE.at(Resource.of(ACME), "core"), Severity.MAJOR, "It is away");
        var elsewhere = new Finding(TYPE.at(Resource.parse("acme:/site[site-id=oslo]")), Severity.MINOR, "It is down");
        var other = new Check(list::isRaised);
        other.explain(cause.id(), TYPE.at(BERLIN));
        list.update(Set.of("other"), new Debounce(), other);

        find(FAULT, cause, elsewhere);
        assertThat(list.all())
                .filteredOn(alarm -> cause.id().equals(alarm.parent()))
                .extracting(Alarm::id)
                .containsExactly(FAULT.id());

        find(FAULT, elsewhere);
        assertThat(list.all()).allMatch(alarm -> alarm.parent() == null);
    }

    private List<Instant> pastTimes() {
        return history.before(Principal.ofServer("admin", Source.SERVER), HistoryFilter.ALL, "")
                .map(PastAlarms.Raised::time)
                .toList();
    }

    private Instant raiseAndClear() {
        Instant raised = now;
        find(FAULT);
        while (only().isRaised()) {
            pass(60);
            find();
        }
        pass(600);
        return raised;
    }

    @Test
    void eachTimeThatAnAlarmWasRaisedIsKeptAsLongAsTheHistoryAndOutlivesItsLeader() {
        Instant first = raiseAndClear();
        pass(Duration.ofDays(50).toSeconds());
        Instant second = raiseAndClear();
        find(FAULT);
        Instant third = now;
        lead();
        list.maintain();
        assertThat(pastTimes()).containsExactly(third, second, first);

        pass(Duration.ofDays(41).toSeconds());
        list.maintain();
        assertThat(pastTimes()).containsExactly(third, second);
    }

    @Test
    void oldestPastAlarmsGoWhenTheyAreTooMany() {
        List<Instant> times = Stream.generate(this::raiseAndClear).limit(30).toList();

        assertThat(pastTimes()).hasSizeBetween(5, 15).startsWith(times.getLast(), times.get(28));
    }
}
