package dev.trimtab.feature.alarms.route;

import com.fasterxml.jackson.databind.node.TextNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.feed.Binds;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.AdapterAccess;
import dev.trimtab.core.target.TargetLabels;
import dev.trimtab.feature.alarms.list.AlarmTree;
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
import java.util.Set;
import java.util.TreeSet;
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
        Destination destination) {
    /** The settings of a receiver. */
    public sealed interface Destination {
        String credentials();
    }

    public record Alertmanager(String url, String credentials) implements Destination {}

    public record Webhook(String url, String credentials) implements Destination {}

    public record Mail(String server, int port, String security, String credentials, String from, List<String> to)
            implements Destination {}

    @Binds
    static Route of(
            String name,
            Set<String> targets,
            String selector,
            Severity minSeverity,
            boolean approvals,
            Duration wait,
            @Nullable Alertmanager alertmanager,
            @Nullable Webhook webhook,
            @Nullable Mail mail) {
        Destination destination =
                alertmanager != null ? alertmanager : webhook != null ? webhook : Objects.requireNonNull(mail);
        return new Route(name, targets, new Selection(selector, Set.of()), minSeverity, approvals, wait, destination);
    }

    public Route in(TargetLabels labels) {
        return new Route(name, targets, selection.in(labels), minSeverity, approvals, collectFor, destination);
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
        String text = switch (destination) {
            case Alertmanager one -> one.url();
            case Webhook one -> one.url();
            case Mail mail -> "smtp://" + mail.server() + ":" + mail.port();
        };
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

    /** The key of its outbox in the store. Another receiver starts with an empty one. */
    String audience() {
        String who = switch (destination) {
            case Alertmanager one -> "alertmanager " + new TextNode(one.url()) + " []";
            case Webhook one -> "webhook " + new TextNode(one.url()) + " []";
            case Mail mail -> "mail  " + new TreeSet<>(mail.to());
        };
        return name + "/" + Notice.digest(who);
    }
}
