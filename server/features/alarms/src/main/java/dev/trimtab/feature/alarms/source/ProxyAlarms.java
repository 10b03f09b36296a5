package dev.trimtab.feature.alarms.source;

import com.google.common.collect.Comparators;
import com.google.common.collect.Maps;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmId;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.engine.schema.Content;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.proxy.ProxyList;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The alarms of lost proxies, and of the systems behind proxies.
 *
 * @param errors why each proxy is down, by its name; empty for one that is up. One that has not been checked yet is absent
 * @param returned when each proxy came back, for as long as it is settling
 */
public record ProxyAlarms(Map<String, String> errors, Map<String, Instant> returned) {
    static final ProxyAlarms NONE = new ProxyAlarms(Map.of(), Map.of());

    /** Time for the health check to notice a lost proxy, and for the systems to be tried again when it is back. */
    public static final Duration SETTLING = Duration.ofMinutes(1);

    /** Time for the health check alone. */
    static final Duration NOTICING = Duration.ofSeconds(20);

    static Map<String, String> errors(Targets targets) {
        return Map.copyOf(Maps.transformValues(
                DataNode.root(targets.require(TargetId.SYSTEM), Content.STATE)
                        .at("system", "proxies")
                        .entries("proxy", "name"),
                proxy -> proxy.at("state").text("last-error")));
    }

    /** The alarms that follow these, when the proxies have the given errors. */
    ProxyAlarms next(Map<String, String> found, Instant now) {
        Map<String, Instant> back = new HashMap<>(returned);
        back.values().removeIf(time -> time.plus(SETTLING).isBefore(now));
        found.forEach((proxy, error) -> {
            if (error.isEmpty() && isDown(proxy)) {
                back.put(proxy, now);
            }
        });
        return new ProxyAlarms(found, back);
    }

    void check(Set<String> configured, Findings findings) {
        for (String proxy : configured) {
            if (isDown(proxy)) {
                findings.raise(new Finding(
                        id(proxy),
                        Severity.CRITICAL,
                        "Nothing behind " + proxy + " can be reached: " + errors.get(proxy)));
            } else if (!errors.containsKey(proxy)) {
                findings.keep(id(proxy)::equals);
            }
        }
    }

    boolean isDown(String proxy) {
        return !errors.getOrDefault(proxy, "").isEmpty();
    }

    public static AlarmId id(String proxy) {
        return AlarmType.PROXY_DOWN.at(Resource.of(TargetId.SYSTEM, ProxyList.path(proxy)));
    }

    /**
     * Raises the alarm of an unreachable system behind a proxy. What follows from a lost proxy is an alarm of its own, which comes and goes
     * with the proxy's. So nobody is told of each system before or after that.
     */
    void raiseBehind(String proxy, Finding unreachable, Findings findings) {
        AlarmId own = unreachable.id();
        if (!isDown(proxy)) {
            boolean isSteady = errors.containsKey(proxy) && !returned.containsKey(proxy);
            findings.raise(unreachable.after(Comparators.max(unreachable.delay(), isSteady ? NOTICING : SETTLING)));
            return;
        }
        AlarmId beneath = findings.isRaised(own)
                ? own
                : new AlarmId(own.resource(), own.type(), own.qualifier() + " via " + proxy);
        findings.raise(new Finding(beneath, unreachable.severity(), unreachable.text())
                .mendedAt(BackendAlarms.page(own.target())));
        findings.explain(id(proxy), beneath);
    }
}
