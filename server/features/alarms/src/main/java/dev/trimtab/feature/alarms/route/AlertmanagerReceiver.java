package dev.trimtab.feature.alarms.route;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.Comparators;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Login;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/** Posts alerts to Alertmanager's API, version 2. Their labels are their identity, and they end unless they are repeated. */
record AlertmanagerReceiver(
        URI address, boolean hasSeverityLabel, Login login, String portal, HttpClients clients, InstantSource clock)
        implements Receiver {
    static final Duration REPEAT = Duration.ofMinutes(1);
    /** Longer than a restart of the server, or Alertmanager would tell people that all is resolved. */
    private static final Duration LIFETIME = Duration.ofMinutes(15);

    @Override
    public int eventsMax() {
        return 500;
    }

    @Override
    public void send(List<Notice.Event> events) throws DeliveryException, InterruptedException {
        Instant now = clock.instant();
        ArrayNode alerts = JsonNodeFactory.instance.arrayNode();
        for (Notice.Event event : events) {
            Notice before = event.before();
            if (hasSeverityLabel
                    && before != null
                    && !before.severity().equals(event.notice().severity())) {
                alerts.add(alert(before, now));
            }
            Duration lifetime = event.notice().subject().equals(Notice.TEST) ? REPEAT : LIFETIME;
            alerts.add(alert(event.notice(), event.isEnd() ? now : now.plus(lifetime)));
        }
        var request = HttpRequest.newBuilder(URI.create(address.toString().replaceFirst("/+$", "") + "/api/v2/alerts"));
        login.authorization().ifPresent(value -> request.header("Authorization", value));
        Receiver.post(clients, request, alerts.toString(), login.tls());
    }

    private ObjectNode alert(Notice notice, Instant end) {
        ObjectNode alert = Json.object()
                .put(
                        "startsAt",
                        Comparators.min(Instant.parse(notice.since()), end).toString())
                .put("endsAt", end.toString());
        ObjectNode labels = alert.putObject("labels").put("source", "trimtab");
        Map.of(
                        "alertname",
                        notice.type(),
                        "severity",
                        hasSeverityLabel ? notice.severity() : "",
                        "target",
                        notice.target(),
                        "resource",
                        notice.resource(),
                        "qualifier",
                        notice.qualifier())
                .forEach((name, value) -> {
                    if (!value.isEmpty()) {
                        labels.put(name, value);
                    }
                });
        alert.putObject("annotations")
                .put("summary", notice.text())
                .put("description", notice.advice())
                .put("severity", notice.severity())
                .put("pagerduty_severity", PagerDutyReceiver.severity(notice));
        return portal.isEmpty() ? alert : alert.put("generatorURL", notice.link(portal));
    }
}
