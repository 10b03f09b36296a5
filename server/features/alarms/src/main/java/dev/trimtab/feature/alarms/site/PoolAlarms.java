package dev.trimtab.feature.alarms.site;

import dev.trimtab.api.rest.http.Urls;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.port.alarm.AlarmSource;
import dev.trimtab.core.port.alarm.AlarmType;
import dev.trimtab.core.port.alarm.Finding;
import dev.trimtab.core.port.alarm.Findings;
import dev.trimtab.core.port.alarm.Resource;
import dev.trimtab.core.port.alarm.Severity;
import dev.trimtab.core.read.DataNode;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.validation.PoolUse;
import dev.trimtab.feature.alarms.source.TargetFindings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Pools of addresses that are nearly full: the IP domains of sites, and the prefixes that any model allocates from. */
public final class PoolAlarms implements AlarmSource {
    private static final AlarmType FULL = new AlarmType("pool-nearly-full", "Enlarge the subnet, or add another one.");

    private static final int LINK_BITS = 2;

    private final Supplier<NetworkSettings> settings;
    private final TargetFindings found;

    public PoolAlarms(Targets targets, Supplier<NetworkSettings> settings) {

        this.settings = settings;
        this.found = new TargetFindings(targets);
    }

    @Override
    public String name() {
        return "pools";
    }

    @Override
    public List<AlarmType> types() {
        return List.of(FULL);
    }

    @Override
    public void check(Findings findings) {
        int fullAt = settings.get().poolFullAt();
        found.check(fullAt, (view, own) -> full(view, fullAt).forEach(own::raise), findings);
    }

    private static List<Finding> full(TargetView view, int fullAt) {
        List<Finding> full = new ArrayList<>();
        TargetSnapshot target = view.snapshot();
        for (PoolUse pool : PoolUse.all(target.served().validator(), target.root())) {
            // A link between two routers is meant to be full.
            if (pool.percent() >= fullAt && pool.prefix().bits() - pool.prefix().length() > LINK_BITS) {
                String text = pool.percent() + " % of the addresses of " + pool.prefix() + " are taken or reserved";
                full.add(new Finding(FULL.at(Resource.of(target.target(), pool.path())), Severity.WARNING, text)
                        .mendedAt("/targets/" + target.target() + "?path="
                                + Urls.encode(pool.path().parent().toString())));
            }
        }
        for (Site site : Site.of(view)) {
            Map<String, Set<String>> devices = new HashMap<>();
            site.servedGroups()
                    .forEach(group -> Site.members(group)
                            .forEach(devices.computeIfAbsent(group.text("ip-domain"), _ -> new HashSet<>())::add));
            for (DataNode domain : site.config().entries("ip-domain")) {
                String id = domain.text("ip-domain-id");
                String subnet = domain.text("subnet");
                long size = Math.max(1, (1L << (32 - Integer.parseInt(subnet.substring(subnet.indexOf('/') + 1)))) - 2);
                int used = devices.getOrDefault(id, Set.of()).size();
                if (used > 0 && used * 100L >= size * fullAt) {
                    full.add(new Finding(
                            FULL.at(site.entry("ip-domain", id)),
                            used > size ? Severity.MAJOR : Severity.MINOR,
                            "The IP domain " + id + " at " + site.name() + " has " + size + " addresses for " + used
                                    + " devices"));
                }
            }
        }
        return full;
    }

    @Override
    public boolean isIdle() {
        return true;
    }
}
