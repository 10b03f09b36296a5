package dev.trimtab.feature.alarms.route;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.common.base.Ticker;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.Grouping;
import dev.trimtab.feature.alarms.list.Selection;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final Instant NOW = Instant.parse("2026-12-27T10:00:00Z");
    private static final Route ROUTE = route(Duration.ZERO, Grouping.NONE);
    private static final Alarm SITE = alarm("site-lost", null);
    private static final Alarm USER_PLANE = alarm("user-plane-down", null);

    private final ConfigStore store = ConfigStore.inMemory();
    private Route route = ROUTE;
    private Outbox outbox = new Outbox(store, ROUTE);
    private final List<String> ids = new ArrayList<>();

    private static Route route(Duration wait, Grouping grouping) {
        return new Route(
                "noc",
                Set.of(),
                Selection.NONE,
                Severity.MINOR,
                true,
                wait,
                grouping,
                new Route.Webhook("https://noc.example.org", "", List.of()));
    }

    private static Alarm alarm(String type, @Nullable AlarmId parent) {
        return alarm("acme", type, Severity.MAJOR, parent);
    }

    private static Alarm alarm(String target, String type, Severity severity, @Nullable AlarmId parent) {
        return new Alarm(
                new AlarmId(Resource.parse(target + ":/"), type, ""),
                severity,
                target + " fails",
                "/targets/" + target,
                NOW,
                NOW,
                NOW,
                null,
                List.of(),
                null,
                parent);
    }

    private List<Notice.Event> due(Alarm... alarms) {
        return outbox.due(Situation.of(route, List.of(alarms), List.of(), _ -> ""), NOW, Duration.ZERO);
    }

    private List<String> deliver(Alarm... alarms) {
        List<Notice.Event> events = due(alarms);
        outbox.delivered(events);
        events.forEach(event -> ids.add(event.id()));
        return events.stream()
                .map(event -> event.type() + " " + event.notice().type())
                .toList();
    }

    @Test
    void worstAlarmIsToldFirstAlsoAfterABusyReceiver() throws InterruptedException {
        var nanos = new AtomicLong();
        var delivery = new Delivery(outbox, () -> NOW, new Ticker() {
            @Override
            public long read() {
                return nanos.get();
            }
        });
        Situation storm = Situation.of(
                route,
                IntStream.range(0, 23)
                        .mapToObj(i -> alarm("t" + i, "site-lost", i == 21 ? Severity.CRITICAL : Severity.MAJOR, null))
                        .toList(),
                List.of(),
                _ -> "");
        List<Notice.Event> told = new ArrayList<>();

        delivery.round(route, storm, () -> _ -> {
            throw new DeliveryException("429", Duration.ofSeconds(30));
        });
        nanos.set(Duration.ofSeconds(29).toNanos());
        delivery.round(route, storm, () -> told::addAll);
        assertThat(told).isEmpty();
        nanos.set(Duration.ofSeconds(30).toNanos());
        delivery.round(route, storm, () -> told::addAll);

        assertThat(told).hasSize(23);
        assertThat(told.getFirst().notice().target()).isEqualTo("t21");
    }

    @Test
    void onlyARetryHasTheIdOfAnEarlierEvent() {
        String first = due(SITE).getFirst().id();
        for (int i = 0; i < 2; i++) {
            assertThat(deliver(SITE)).containsExactly("alarm.raised site-lost");
            assertThat(deliver(SITE.withOperatorState("closed", "admin", "", NOW)))
                    .containsExactly("alarm.closed site-lost");
        }

        assertThat(ids).startsWith(first).doesNotHaveDuplicates();
    }

    @Test
    void whatHasComeBeneathAnAlarmLastsUntilThatIsClosed() {
        Alarm beneath = alarm("user-plane-down", SITE.id());
        assertThat(deliver(USER_PLANE)).containsExactly("alarm.raised user-plane-down");
        assertThat(deliver(SITE, beneath, alarm("probe-silent", SITE.id()))).containsExactly("alarm.raised site-lost");

        assertThat(deliver(SITE.withOperatorState("closed", "admin", "", NOW), beneath))
                .containsExactlyInAnyOrder("alarm.closed site-lost", "alarm.closed user-plane-down");
    }

    @Test
    void afterARestoreAllHasEndedAndWhatLastsIsToldAgain() {
        Outbox.noteRestore(store, 0, List.of(ROUTE), NOW);
        assertThat(deliver(SITE, USER_PLANE)).hasSize(2);

        outbox = new Outbox(store, ROUTE);
        Outbox.noteRestore(store, 7, List.of(ROUTE), NOW);

        assertThat(deliver(SITE)).containsExactly("server.restored restore");
        assertThat(deliver(SITE)).containsExactlyInAnyOrder("alarm.raised site-lost", "alarm.cleared user-plane-down");
        Outbox.noteRestore(store, 7, List.of(ROUTE), NOW);
        outbox = new Outbox(store, ROUTE);
        assertThat(deliver(SITE)).isEmpty();
    }

    @Test
    void anotherCauseOfABackendIsNoRecovery() {
        Alarm refused = alarm("backend-refused", null);
        deliver(alarm("backend-unreachable", null));

        assertThat(due(refused))
                .extracting(Notice.Event::type, Notice.Event::headline)
                .containsExactlyInAnyOrder(
                        tuple("alarm.raised", "major: acme fails"),
                        tuple("alarm.cleared", "not recovered, the cause has changed. It was: acme fails"));
        deliver(refused);
        assertThat(due()).extracting(Notice.Event::headline).containsExactly("cleared: acme fails");
    }

    @Test
    void aRetryHasTheTimeOfItsEvent() {
        deliver(SITE);
        Situation none = Situation.of(ROUTE, List.of(), List.of(), _ -> "");
        outbox.due(none, NOW.plusSeconds(5), Duration.ZERO);

        assertThat(outbox.due(none, NOW.plusSeconds(500), Duration.ZERO))
                .extracting(Notice.Event::time)
                .containsExactly(NOW.plusSeconds(5));
    }

    @Test
    void aGroupIsOneAlarmThatChangesWithItsMembers() {
        route = route(
                Duration.ZERO, new Grouping("region", Map.of(new TargetId("a"), "north", new TargetId("b"), "north")));
        Alarm a = alarm("a", "down", Severity.MAJOR, null);
        Alarm b = alarm("b", "down", Severity.MAJOR, null);
        Alarm c = alarm("c", "down", Severity.MAJOR, null);

        assertThat(due(a, b, c, alarm("d", "down", Severity.MAJOR, null)))
                .extracting(event -> event.notice().text())
                .containsExactlyInAnyOrder(
                        "2 alarms of a, b (region=north), the worst: a fails", "c: c fails", "d: d fails");
        assertThat(due(a))
                .extracting(
                        event -> event.notice().text(), event -> event.notice().page())
                .containsExactly(tuple("a (region=north): a fails", "/targets/a"));
        assertThat(deliver(a)).containsExactly("alarm.raised down");
        assertThat(deliver(a, b)).containsExactly("alarm.changed down");
        assertThat(deliver(a, b)).isEmpty();
        assertThat(deliver(a.withOperatorState("closed", "admin", "", NOW))).containsExactly("alarm.closed down");
    }

    @Test
    void alertmanagerGetsRepeatsWhileNewsWait() throws InterruptedException {
        var slow = new Route(
                "noc",
                Set.of(),
                Selection.NONE,
                Severity.MINOR,
                true,
                Duration.ofHours(1),
                Grouping.NONE,
                new Route.Alertmanager("https://noc.example.org", "", true));
        var minutes = new AtomicInteger();
        var delivery = new Delivery(outbox, () -> NOW.plus(Duration.ofMinutes(minutes.get())), new Ticker() {
            @Override
            public long read() {
                return Duration.ofMinutes(minutes.get()).toNanos();
            }
        });
        Set<Integer> toldAt = new HashSet<>();

        for (; minutes.get() < 100; minutes.incrementAndGet()) {
            Alarm alarm = alarm("acme", "down", minutes.get() < 70 ? Severity.MINOR : Severity.MAJOR, null);
            delivery.round(
                    slow, Situation.of(slow, List.of(alarm), List.of(), _ -> ""), () -> _ -> toldAt.add(minutes.get()));
        }

        assertThat(toldAt)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(60, 100).boxed().toList());
    }
}
