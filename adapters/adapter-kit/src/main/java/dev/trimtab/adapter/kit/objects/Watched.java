package dev.trimtab.adapter.kit.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.LoopThread;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A system with its check in the background, and what it reported last. Thread-safe. */
final class Watched {
    private static final Logger log = LoggerFactory.getLogger(Watched.class);

    /** A watch can miss an event, so a watched system is still checked this often. */
    private static final Duration RESYNC = Duration.ofMinutes(10);

    private final ManagedSystem system;
    private final SharedClient client;
    private final Consumer<TargetId> onReport;
    private final LoopThread watch;
    private final AtomicBoolean isWoken = new AtomicBoolean();
    private volatile JsonNode report = MissingNode.getInstance();
    private Instant resyncAt = Instant.MIN;
    private boolean isConnected = true;

    /** @param onReport is told the targets of the system when its report has changed */
    Watched(ManagedSystem system, SharedClient client, Duration checkInterval, Consumer<TargetId> onReport) {
        this.system = system;
        this.client = client;
        this.onReport = onReport;
        this.watch = new LoopThread(
                "system-check",
                () -> {
                    check();
                    return checkInterval;
                },
                () -> {});
    }

    ManagedSystem system() {
        return system;
    }

    LoopThread watch() {
        return watch;
    }

    JsonNode report() {
        return report;
    }

    /** Has the system checked at once. */
    void wake() {
        expire();
        watch.wakeIfStarted();
    }

    /** Has the system checked after the present pause, also if it is watched. */
    void expire() {
        isWoken.set(true);
    }

    /** What a system reports is asked for after the check, while changes can go on. */
    private void check() {
        if (!isWoken.getAndSet(false) && Instant.now().isBefore(resyncAt) && client.isWatching(system.address())) {
            return;
        }
        resyncAt = Instant.MIN;
        boolean isInSync = system.check();
        Set<TargetId> targets = system.targets();
        if (targets.isEmpty()) {
            isConnected = isConnected && !system.disconnectIfUnused();
            report = MissingNode.getInstance();
            return;
        }
        isConnected = true;
        JsonNode now =
                MissingNode
                        .getInstance(); // if the system does not answer: an old report would be taken for the present
        try {
            if (targets.stream().anyMatch(system::isAllowed)) {
                now = client.report(system.address());
            }
            system.listLeftBehind(targets);
            resyncAt = isInSync ? Instant.now().plus(RESYNC) : Instant.MIN;
        } catch (BackendException e) {
            log.atDebug().addKeyValue("reason", e.reason()).log("system does not report");
        }
        if (!now.equals(report)) {
            report = now;
            targets.forEach(onReport);
        }
    }
}
