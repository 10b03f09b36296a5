package dev.trimtab.feature.alarms.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.Selection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class OutboxTest {
    private static final Instant NOW = Instant.parse("2026-12-27T10:00:00Z");
    private static final Route ROUTE = new Route(
            "noc",
            Set.of(),
            Selection.NONE,
            Severity.MINOR,
            true,
            Duration.ZERO,
            new Route.Webhook("https://noc.example.org", ""));
    private static final Alarm SITE = alarm("site-lost", null);
    private static final Alarm USER_PLANE = alarm("user-plane-down", null);

    private final ConfigStore store = ConfigStore.inMemory();
    private Outbox outbox = new Outbox(store, ROUTE);
    private final List<String> ids = new ArrayList<>();

    private static Alarm alarm(String type, @Nullable AlarmId parent) {
        return new Alarm(
                new AlarmId(Resource.parse("acme:/"), type, ""),
                Severity.MAJOR,
                "",
                "",
                NOW,
                NOW,
                NOW,
                null,
                List.of(),
                null,
                parent);
    }

    private List<Notice.Event> due(Alarm... alarms) {
        return outbox.due(Situation.of(ROUTE, List.of(alarms), List.of(), _ -> ""), NOW, Duration.ZERO);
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
}
