package dev.trimtab.feature.alarms.source;

import com.google.common.collect.Maps;
import dev.trimtab.connections.proxy.ProxyException;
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
import java.util.Map;
import java.util.Set;

/**
 * The alarms of lost proxies, and of the systems behind proxies.
 *
 * @param errors why each proxy is down, by its name; empty for one that is up. One that has not been checked yet is absent
 */
public record ProxyAlarms(Map<String, String> errors) {

    /** Time for the health check to notice a lost proxy, and for the systems to be tried again when it is back. */
    public static final Duration SETTLING = Duration.ofMinutes(1);

    static ProxyAlarms of(Targets targets) {
        return new ProxyAlarms(Map.copyOf(Maps.transformValues(
                DataNode.root(targets.require(TargetId.SYSTEM), Content.STATE)
                        .at("system", "proxies")
                        .entries("proxy", "name"),
                proxy -> proxy.at("state").text("last-error"))));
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
            findings.raise(
                    unreachable.text().contains(ProxyException.NO_DESTINATION)
                            ? unreachable
                            : unreachable.after(SETTLING));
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
