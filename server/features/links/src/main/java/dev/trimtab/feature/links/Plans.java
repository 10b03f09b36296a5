package dev.trimtab.feature.links;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Holds the plans that the settings name. Those in NetBox are read in the background, and kept only in memory. Thread-safe. */
final class Plans {
    private final Kernel kernel;
    private final SystemSection<LinkSettings> settings;
    private final NetBoxReader netbox;
    private final Map<LinkSettings.Pairing, Reading> fromNetBox = new ConcurrentHashMap<>();
    private final Cache<TargetSnapshot, Map<String, Reading>> fromTargets =
            CacheBuilder.newBuilder().weakKeys().build();

    /** A plan, or why there is none. */
    record Reading(@Nullable Plan plan, String problem, Instant time) {}

    Plans(Kernel kernel, SystemSection<LinkSettings> settings, NetBoxReader netbox) {
        this.kernel = kernel;
        this.settings = settings;
        this.netbox = netbox;
    }

    List<LinkSettings.Pairing> all() {
        return settings.in(kernel.targets()).plans();
    }

    /** A plan in NetBox has no rights of its own, so it has those of its setting. */
    boolean isVisible(LinkSettings.Pairing pairing, Network reader) {
        TargetId target = pairing.target();
        // Only the readers of the setting learn that its target is gone.
        return (target == null || kernel.targets().findLoaded(target).isEmpty())
                ? reader.target(TargetId.SYSTEM)
                        .filter(one -> one.visibility().seesAllOf(pairing.entry()))
                        .isPresent()
                : reader.target(target)
                        .filter(one -> one.visibility().seesAllOf(ProvisionedPlan.path(pairing.site())))
                        .isPresent();
    }

    /** Does not block. */
    Reading of(LinkSettings.Pairing pairing) {
        TargetId target = pairing.target();
        if (target == null) {
            return fromNetBox.getOrDefault(pairing, failed("NetBox has not been read yet"));
        }
        return kernel.targets()
                .findLoaded(target)
                .map(view -> fromTargets
                        .asMap()
                        .computeIfAbsent(view.snapshot(), _ -> new ConcurrentHashMap<>())
                        .computeIfAbsent(pairing.site(), site -> read(() -> ProvisionedPlan.of(view, site))))
                .orElseGet(() -> failed("target " + target + " does not exist, or its model is not loaded"));
    }

    /** Reads the plans in NetBox that are due. Blocks. */
    synchronized void poll() {
        fromNetBox.keySet().retainAll(Set.copyOf(all()));
        for (LinkSettings.Pairing pairing : all()) {
            LinkSettings.NetBox server = pairing.netbox();
            if (server != null && isDue(fromNetBox.get(pairing), server)) {
                fromNetBox.put(pairing, read(() -> netbox.plan(server, pairing.site())));
            }
        }
    }

    private boolean isDue(@Nullable Reading last, LinkSettings.NetBox server) {
        return last == null
                || server.isDue(last.time(), last.plan() == null, kernel.clock().instant());
    }

    Controller controller() {
        return Periodic.onLeader("netbox-plans", Duration.ofSeconds(1), this::poll)
                .idleWhile(
                        () -> all().stream().allMatch(pairing -> pairing.netbox() == null),
                        kernel.targets().changes()::watchConfigurations);
    }

    private interface Origin {
        Plan read() throws Plan.UnreadException;
    }

    private Reading read(Origin origin) {
        try {
            return new Reading(origin.read(), "", kernel.clock().instant());
        } catch (Plan.UnreadException e) {
            return failed(String.valueOf(e.getMessage()));
        }
    }

    private Reading failed(String problem) {
        return new Reading(null, problem, kernel.clock().instant());
    }
}
