package dev.trimtab.feature.alarms.route;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.connections.Credentials;
import dev.trimtab.connections.CredentialsException;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.AdapterAccess;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.feature.alarms.list.AlarmTree;
import dev.trimtab.feature.alarms.list.Grouping;
import dev.trimtab.feature.alarms.list.Selection;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.adapter.AdapterHost;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code /system/alarms/route}.
 *
 * @param targets beside those of its selector
 */
public record Route(
        String name,
        Set<String> targets,
        Selection selection,
        Severity minSeverity,
        boolean approvals,
        Duration collectFor,
        Grouping grouping,
        Destination destination) {
    /** The settings of a receiver. */
    public sealed interface Destination {
        String url();

        /** Their name; empty for none. */
        default String credentials() {
            return "";
        }
    }

    public record Alertmanager(String url, String credentials, boolean severityLabel) implements Destination {}

    public record Webhook(String url, String credentials, List<String> headers) implements Destination {}

    public record Slack(String url) implements Destination {}

    public record Teams(String url) implements Destination {}

    public record PagerDuty(String url, String routingKey) implements Destination {}

    public record Mail(
            String server,
            int port,
            String security,
            String credentials,
            @Nullable OAuth oauth,
            String from,
            List<String> to)
            implements Destination {
        @Override
        public String url() {
            return "smtp://" + server + ":" + port;
        }
    }

    public record OAuth(String tokenUrl, String scope) {}

    @Binds
    static Route of(
            String name,
            Set<String> targets,
            String selector,
            Severity minSeverity,
            boolean approvals,
            Duration wait,
            String groupBy,
            @Nullable Alertmanager alertmanager,
            @Nullable Webhook webhook,
            @Nullable Slack slack,
            @Nullable Teams teams,
            @Nullable PagerDuty pagerduty,
            @Nullable Mail mail) {
        Destination destination = Stream.<@Nullable Destination>of(alertmanager, webhook, slack, teams, pagerduty, mail)
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        return new Route(
                name,
                targets,
                new Selection(selector, Set.of()),
                minSeverity,
                approvals,
                wait,
                new Grouping(groupBy, Map.of()),
                destination);
    }

    public Route in(TargetLabels labels) {
        return new Route(
                name,
                targets,
                selection.in(labels),
                minSeverity,
                approvals,
                collectFor,
                grouping.in(labels),
                destination);
    }

    public Path path() {
        return AlarmTree.ALARMS.child(new PathElement("route", Map.of("name", name)));
    }

    Resource resource() {
        return Resource.of(TargetId.SYSTEM, path());
    }

    boolean isAbout(String target) {
        return selection.includes(target, targets);
    }

    /**
     * Where it sends to.
     *
     * @throws DeliveryException if that is no address, or the allow-list lacks its host
     */
    public URI address(List<String> hosts) throws DeliveryException {
        if (destination instanceof Mail mail && mail.oauth() != null) {
            allowed(mail.oauth().tokenUrl(), hosts);
        }
        return allowed(destination.url(), hosts);
    }

    private static URI allowed(String text, List<String> hosts) throws DeliveryException {
        try {
            var address = new URI(text);
            if (address.getHost() == null) {
                throw new DeliveryException("its address has no valid host name");
            }
            try {
                AdapterHost.access(new AdapterAccess(hosts, List.of(), List.of()), CredentialSource.NONE)
                        .requireHost(address);
            } catch (BackendRefusedException _) {
                throw new DeliveryException(address.getAuthority() + " is not allowed: add it to /system/alarms/host");
            }
            return address;
        } catch (URISyntaxException e) {
            throw new DeliveryException("its URL is not valid: " + e.getReason());
        }
    }

    /** Why a webhook's credentials are of no use to it; empty if they are, and if there are none of that name yet. */
    public Optional<String> problem(CredentialSource logins) {
        if (!(destination instanceof Webhook webhook) || webhook.credentials().isEmpty()) {
            return Optional.empty();
        }
        Credentials credentials;
        try {
            credentials = logins.named(webhook.credentials());
        } catch (CredentialsException _) {
            return Optional.empty();
        }
        try {
            WebhookReceiver.Secrets.of(webhook, credentials);
            return Optional.empty();
        } catch (CredentialsException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Leaves out the receiver, which has secrets. */
    @Override
    public String toString() {
        return "route " + name;
    }

    /** The key of its outbox in the store. Another receiver starts with an empty one. */
    String audience() {
        String who = switch (destination) {
            case Alertmanager one -> "alertmanager " + new TextNode(one.url()) + " []";
            case Webhook one -> "webhook " + new TextNode(one.url()) + " []";
            case Slack _, Teams _ -> "chat " + destination.url();
            case PagerDuty one -> "pagerduty " + one.routingKey();
            case Mail mail -> "mail  " + new TreeSet<>(mail.to());
        };
        return name + "/" + Notice.digest(who);
    }
}
