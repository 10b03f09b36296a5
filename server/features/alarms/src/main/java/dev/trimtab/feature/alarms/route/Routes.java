package dev.trimtab.feature.alarms.route;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Ticker;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.trimtab.api.rest.http.Json;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.HttpClients;
import dev.trimtab.connections.Login;
import dev.trimtab.connections.proxy.OutboundProxy;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.feature.alarms.list.Alarm;
import dev.trimtab.feature.alarms.list.AlarmTree;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.workflow.runtime.Workflows;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the routes, each by itself, so that a receiver that hangs delays no other. A route that fails is an alarm. Thread-safe. */
public final class Routes implements AlarmSource, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Routes.class);
    private static final AlarmType FAILED = new AlarmType(
            "delivery-failed",
            "Check the receiver, and test the route. People may have missed alarms that came and went meanwhile.");
    private static final int ERROR_MAX = 1024;

    private final Kernel kernel;
    private final CredentialSource logins;
    private final Supplier<List<Situation.Approval>> waiting;
    private final Supplier<Settings> settings;
    private final HttpClients clients;
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    /** By audience. */
    private final Map<String, Delivery> deliveries = new ConcurrentHashMap<>();

    private final Map<String, Future<?>> rounds = new HashMap<>();
    private final Map<Route, Situation> situations = new HashMap<>();
    private List<Object> situationsOf = List.of();
    private @Nullable List<Route> known;
    private Map<String, Delivery.Outcome> shown = Map.of();

    /** The routes, the hosts that they may send to, and the URL of the portal, without a slash at the end or empty. */
    public record Settings(List<Route> routes, List<String> hosts, String portal) {}

    public Routes(
            Kernel kernel,
            CredentialSource logins,
            OutboundProxy proxy,
            ChangeRequests requests,
            Workflows workflows,
            Supplier<Settings> settings) {
        this.waiting = () -> Approvals.waiting(requests, workflows);
        this.kernel = kernel;
        this.logins = logins;
        this.clients = new HttpClients(proxy);
        this.settings = settings;
    }

    /** The background work. */
    public Controller sender(Supplier<List<Alarm>> alarms, Function<String, String> advice) {
        return Periodic.onLeader("alarm-routes", Duration.ofMillis(500), () -> send(alarms.get(), advice))
                .idleWhile(
                        () -> settings.get().routes().isEmpty(),
                        kernel.targets().changes()::watchConfigurations);
    }

    private void send(List<Alarm> alarms, Function<String, String> advice) {
        Settings now = settings.get();
        if (known == null) {
            Outbox.noteRestore(
                    kernel.store(),
                    kernel.store().jumps().newest(),
                    now.routes(),
                    kernel.clock().instant());
        }
        if (!now.routes().equals(known)) {
            Set<String> audiences = now.routes().stream().map(Route::audience).collect(Collectors.toSet());
            deliveries.keySet().retainAll(audiences);
            Maps.filterKeys(rounds, audience -> !audiences.contains(audience))
                    .values()
                    .forEach(round -> round.cancel(true));
            rounds.keySet().retainAll(audiences);
            Outbox.retain(kernel.store(), now.routes());
            known = now.routes();
        }
        List<Situation.Approval> approvals =
                now.routes().stream().anyMatch(Route::approvals) ? waiting.get() : List.of();
        List<Object> present = List.of(now.routes(), alarms, approvals);
        if (!present.equals(situationsOf)) {
            situations.clear();
            situationsOf = present;
        }
        for (Route route : now.routes()) {
            Future<?> last = rounds.get(route.audience());
            if (last == null || last.isDone()) {
                Situation situation =
                        situations.computeIfAbsent(route, _ -> Situation.of(route, alarms, approvals, advice));
                Delivery delivery = delivery(route);
                rounds.put(route.audience(), threads.submit(() -> round(delivery, route, situation, now)));
            }
        }
        show(now.routes());
    }

    private void round(Delivery delivery, Route route, Situation situation, Settings now) {
        try {
            delivery.round(route, situation, () -> receiver(route, now, logins));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            log.atError().setCause(e).log("a route has failed");
            delivery.failed("the server has failed; its log has the cause");
        }
    }

    private Delivery delivery(Route route) {
        return deliveries.computeIfAbsent(route.audience(), _ -> newDelivery(route));
    }

    private Delivery newDelivery(Route route) {
        return new Delivery(new Outbox(kernel.store(), route), kernel.clock(), Ticker.systemTicker());
    }

    private Receiver receiver(Route route, Settings now, CredentialSource source)
            throws DeliveryException, InterruptedException {
        URI address = route.address(now.hosts());
        String portal = now.portal();
        Optional<Credentials> credentials = Optional.of(route.destination().credentials())
                .filter(name -> !name.isEmpty())
                .map(source::named);
        Supplier<Login> login = () -> credentials.map(Login::of).orElse(Login.ANONYMOUS);
        return switch (route.destination()) {
            case Route.Alertmanager one ->
                new AlertmanagerReceiver(address, one.severityLabel(), login.get(), portal, clients, kernel.clock());
            case Route.Webhook one ->
                new WebhookReceiver(
                        address,
                        credentials
                                .map(files -> WebhookReceiver.Secrets.of(one, files))
                                .orElse(WebhookReceiver.Secrets.NONE),
                        portal,
                        clients,
                        kernel.clock());
            case Route.Slack _ -> new SlackReceiver(address, portal, clients);
            case Route.Teams _ -> new TeamsReceiver(address, portal, clients);
            case Route.PagerDuty one -> new PagerDutyReceiver(address, one.routingKey(), portal, clients);
            case Route.Mail one ->
                new MailReceiver(
                        address,
                        one,
                        one.oauth() == null
                                ? login.get()
                                : MailReceiver.login(one.oauth(), credentials.orElseThrow(), clients),
                        portal);
        };
    }

    private void show(List<Route> routes) {
        Map<String, Delivery.Outcome> outcomes = new HashMap<>();
        List<Edit> edits = new ArrayList<>();
        for (Route route : routes) {
            Delivery.Outcome outcome = delivery(route).outcome();
            outcomes.put(route.name(), outcome);
            if (!outcome.equals(shown.get(route.name()))) {
                ObjectNode state = Json.object();
                Optional.ofNullable(outcome.success())
                        .ifPresent(time -> state.put(
                                "last-success",
                                time.truncatedTo(ChronoUnit.SECONDS).toString()));
                if (!outcome.error().isEmpty()) {
                    state.put("last-error", Finding.printable(outcome.error(), ERROR_MAX));
                }
                edits.add(new Edit.Put(route.path().child("state"), state.toString(), null));
            }
        }
        Sets.difference(shown.keySet(), outcomes.keySet())
                .forEach(gone -> edits.add(
                        new Edit.Delete(AlarmTree.ALARMS.child(new PathElement("route", Map.of("name", gone))), "{}")));
        if (!edits.isEmpty()) {
            kernel.targets().report(TargetId.SYSTEM, edits, kernel.clock().instant());
        }
        shown = outcomes;
    }

    /**
     * Sends a test, and says who took it.
     *
     * @throws FailureException with the cause if nobody did
     */
    public String test(String name, Principal by) {
        return test(name, by, settings.get(), logins, this::delivery);
    }

    /** The same with settings and credentials that are not committed. It leaves no trace in the route's state. */
    public String tryOut(String name, Principal by, Settings tried, CredentialSource source) {
        return test(name, by, tried, source, this::newDelivery);
    }

    private String test(
            String name, Principal by, Settings now, CredentialSource source, Function<Route, Delivery> delivery) {
        Route route = now.routes().stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new Failure.NotFound("there is no route " + name).asException());
        try {
            Delivery.Outcome outcome = delivery.apply(route)
                    .test(
                            Notice.ofTest(name, by.subject(), kernel.clock().instant()),
                            () -> receiver(route, now, source));
            if (!outcome.error().isEmpty()) {
                String what = outcome.isPartial() ? "did not reach everybody" : "was not delivered";
                throw new Failure.FailedPrecondition("the test " + what + ": " + outcome.error()).asException();
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new Failure.Unavailable("the receiver", Duration.ofSeconds(1)).asException();
        }
        return switch (route.destination()) {
            case Route.Alertmanager _ -> "The alertmanager has taken the test.";
            case Route.Webhook _ -> "The webhook has taken the test.";
            case Route.Slack _ -> "Slack has taken the test.";
            case Route.Teams _ -> "The workflow has taken the test. Check that it has posted it in the channel.";
            case Route.PagerDuty _ ->
                "PagerDuty has taken the test, which is resolved again. Check that the service shows it.";
            case Route.Mail _ -> "The mail server has taken the test.";
        };
    }

    @Override
    public String name() {
        return "routes";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(FAILED);
    }

    @Override
    public void check(Findings findings) {
        for (Route route : settings.get().routes()) {
            AlarmId id = FAILED.at(route.resource());
            Delivery.Outcome outcome = delivery(route).outcome();
            if (!outcome.error().isEmpty()) {
                String what = outcome.isPartial() ? " does not reach everybody: " : " cannot deliver: ";
                findings.raise(new Finding(id, Severity.MAJOR, "The route " + route.name() + what + outcome.error()));
            } else if (outcome.success() == null) {
                findings.keep(id::equals);
            }
        }
    }

    @Override
    public void close() {
        threads.shutdownNow();
        clients.close();
    }

    @Override
    public boolean isIdle() {
        return settings.get().routes().isEmpty();
    }
}
