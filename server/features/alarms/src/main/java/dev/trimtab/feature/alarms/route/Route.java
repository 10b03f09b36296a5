package dev.trimtab.feature.alarms.route;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.adapter.kit.BackendRefusedException;
import dev.trimtab.connections.CredentialSource;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.target.AdapterAccess;
import dev.trimtab.feature.alarms.list.AlarmTree;
import dev.trimtab.model.Path;
import dev.trimtab.model.PathElement;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.adapter.AdapterHost;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An entry of {@code /system/alarms/route}.
 *
 * @param targets empty for all
 * @param kind {@code alertmanager}, {@code webhook} or {@code mail}
 * @param receiver the container of that name
 */
public record Route(
        String name,
        Set<String> targets,
        Severity minSeverity,
        boolean approvals,
        Duration collectFor,
        String kind,
        JsonNode receiver) {
    public static Route parse(JsonNode json) {
        String kind = Stream.of("alertmanager", "webhook", "mail")
                .filter(json::has)
                .findFirst()
                .orElseThrow();
        return new Route(
                json.path("name").asText(),
                json.path("target").valueStream().map(JsonNode::asText).collect(Collectors.toSet()),
                Severity.of(json.path("min-severity").asText()),
                json.path("approvals").asBoolean(),
                Duration.ofSeconds(json.path("wait").asLong()),
                kind,
                json.path(kind));
    }

    public Path path() {
        return AlarmTree.ALARMS.child(new PathElement("route", Map.of("name", name)));
    }

    Resource resource() {
        return Resource.of(TargetId.SYSTEM, path());
    }

    boolean isAbout(String target) {
        return targets.isEmpty() || targets.contains(target);
    }

    /**
     * Where it sends to.
     *
     * @throws DeliveryException if that is no address, or the allow-list lacks its host
     */
    public URI address(List<String> hosts) throws DeliveryException {
        String text = kind.equals("mail")
                ? "smtp://" + receiver.path("server").asText() + ":"
                        + receiver.path("port").asInt()
                : receiver.path("url").asText();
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

    /** Stands for who is told. Another receiver has been told nothing yet. */
    String audience() {
        String who = kind + " " + receiver.path("url") + " "
                + new TreeSet<>(
                        receiver.path("to").valueStream().map(JsonNode::asText).toList());
        return name + "/" + Notice.digest(who);
    }
}
