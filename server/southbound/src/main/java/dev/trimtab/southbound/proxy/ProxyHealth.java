package dev.trimtab.southbound.proxy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.trimtab.connections.proxy.Proxies;
import dev.trimtab.connections.proxy.ProxyException;
import dev.trimtab.core.feed.SystemSection;
import dev.trimtab.core.feed.TargetChanges.Aspect;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.runtime.controller.Periodic;
import dev.trimtab.engine.tree.Edit;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Polls each proxy, and shows the result in its {@code state}. For one thread. */
public final class ProxyHealth {
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final Targets targets;
    private final Proxies proxies;
    private final InstantSource clock;
    private final SystemSection<ProxyList> section;
    private final Set<String> down = ConcurrentHashMap.newKeySet();
    private Map<String, ProxyList.Entry> known = Map.of();

    public ProxyHealth(Targets targets, Proxies proxies, InstantSource clock) {
        this.targets = targets;
        this.proxies = proxies;
        this.clock = clock;
        this.section = ProxyList.section(targets);
    }

    public Controller controller() {
        return Periodic.onLeader("proxies", INTERVAL, this::poll)
                .startingNow()
                .idleWhile(() -> known.isEmpty(), wake -> targets.changes().watch(Set.of(Aspect.CONFIGURATION), wake));
    }

    private void poll() {
        Map<String, ProxyList.Entry> now = section.in(targets).byName();
        known.forEach((name, before) -> {
            if (!before.equals(now.get(name))) {
                proxies.disconnect(name);
            }
            if (!now.containsKey(name)) {
                show(new Edit.Delete(ProxyList.path(name), "{}"));
            }
        });
        known = now;
        down.retainAll(now.keySet());
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            now.keySet().forEach(name -> threads.execute(() -> check(name)));
        }
    }

    private void check(String name) {
        ObjectNode state = JsonNodeFactory.instance.objectNode();
        try {
            proxies.check(name, TIMEOUT);
            down.remove(name);
            state.put("status", "up");
        } catch (ProxyException e) {
            if (!down.add(name)) {
                proxies.disconnect(name); // a frozen tunnel closes nothing, and clients would wait for their timeouts
            }
            state.put("status", "down").put("last-error", e.getMessage());
        }
        show(new Edit.Put(ProxyList.path(name).child("state"), state.toString(), null));
    }

    private void show(Edit edit) {
        targets.report(TargetId.SYSTEM, List.of(edit), clock.instant());
    }
}
