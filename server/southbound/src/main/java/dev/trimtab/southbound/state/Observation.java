package dev.trimtab.southbound.state;

import dev.trimtab.connections.Backoff;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.BackendId;
import dev.trimtab.engine.schema.LoadedModel;
import dev.trimtab.engine.schema.ModuleInfo;
import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.Backend.Module;
import dev.trimtab.southbound.backend.BackendRefusedException;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out in each new session what a backend says of itself: the modules that it has, the systems behind it, and the state that it
 * reports. The reconciler does not wait for any of it.
 *
 * <p>Thread-safe.
 */
public final class Observation {
    private static final Logger log = LoggerFactory.getLogger(Observation.class);
    private static final Backoff RETRIES = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));

    private static final Duration MODULES_INTERVAL = Duration.ofSeconds(10);

    private final BackendId id;
    private final LoadedModel model;
    private final Targets targets;
    private final StateReport report;
    private final Consumer<List<SystemHealth>> onSystems;
    private final InstantSource clock;
    private final Telemetry telemetry;
    /** Null if the state is not followed. */
    private final @Nullable StateStream stream;

    /** Null unless streamed values tell of changes. */
    private final @Nullable ChangeWatcher watcher;

    private long session;

    public Observation(
            BackendId id,
            LoadedModel model,
            Targets targets,
            StateReport report,
            Consumer<List<SystemHealth>> onSystems,
            InstantSource clock,
            Telemetry telemetry,
            @Nullable StateStream stream,
            @Nullable ChangeWatcher watcher) {
        this.watcher = watcher;
        this.id = id;
        this.model = model;
        this.targets = targets;
        this.report = report;
        this.onSystems = onSystems;
        this.clock = clock;
        this.telemetry = telemetry;
        this.stream = stream;
    }

    /** Begins with a session that it has not seen. */
    public synchronized void look(Backend backend) {
        long now = backend.session();
        if (now != session && now != 0) {
            Thread.ofVirtual().name("trimtab-observe-" + id).start(() -> observe(backend, now));
            Thread.ofVirtual().name("trimtab-subscribe-" + id).start(() -> followState(backend, now));
        }
        session = now;
    }

    private void followState(Backend backend, long now) {
        try {
            StateStream followed = stream;
            if (followed != null && hasState(model.root())) {
                telemetry.initialSync().awaitEnd();
                StreamedConfiguration configuration =
                        watcher == null ? null : new StreamedConfiguration(model, telemetry.leavesMax(), watcher);
                new ReportSubscription(
                                backend,
                                now,
                                Path.ROOT,
                                () -> new Reported(id, model, targets, clock, telemetry, followed, configuration),
                                telemetry.pacer().turn(),
                                report::subscriptionError)
                        .begin();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void observe(Backend backend, long now) {
        try {
            // A session outlasts a wrong password, and a backend that is still starting.
            int failures = 0;
            while (backend.session() == now && !identify(backend, now)) {
                Thread.sleep(RETRIES.after(++failures));
            }
            if (backend.mayChangeModules()) {
                followModules(backend, now);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** A device may take new modules while the session lasts. The backend answers from what it knows. */
    private void followModules(Backend backend, long now) throws InterruptedException {
        List<Module> known = null;
        try {
            while (backend.session() == now) {
                List<Module> modules = modules(backend);
                if (known != null && !modules.equals(known)) {
                    compare(backend, modules);
                }
                known = modules;
                Thread.sleep(MODULES_INTERVAL);
            }
        } catch (BackendUnavailableException _) {
            // The next session compares them.
        }
    }

    private void compare(Backend backend, List<Module> modules) {
        report.modules(modules.isEmpty() ? List.of() : differences(model, modules, backend.readsExactly()));
    }

    /** Compares the modules, and follows the systems of an adapter; false if the backend did not answer. */
    private boolean identify(Backend backend, long now) {
        try {
            List<Module> modules = modules(backend);
            compare(backend, modules);
            if (SystemsBehind.areToldWith(modules)) {
                new ReportSubscription(
                                backend,
                                now,
                                SystemsBehind.SYSTEMS,
                                () -> new SystemsBehind(onSystems),
                                telemetry.pacer().turn(),
                                _ -> {})
                        .begin();
            } else {
                onSystems.accept(List.of());
            }
            return true;
        } catch (BackendUnavailableException e) {
            log.atDebug().addKeyValue("target", id).setCause(e).log("the backend did not name its modules");
            return false;
        }
    }

    /** None where the backend does not tell, as many devices do not. */
    public static List<Module> modules(Backend backend) throws BackendUnavailableException {
        try {
            return backend.modules();
        } catch (BackendRefusedException e) {
            return List.of();
        }
    }

    /**
     * One sentence for each module of the target's model that the backend lacks, or has in another version.
     *
     * @param namesAll false for gNMI, whose Capabilities may leave out the modules that have only types and identities
     */
    static List<String> differences(LoadedModel model, List<Module> present, boolean namesAll) {
        Map<String, String> versions = new HashMap<>();
        present.forEach(module -> versions.put(module.name(), module.version()));
        List<String> differences = new ArrayList<>();
        for (ModuleInfo module : model.modules()) {
            String version = versions.get(module.name());
            if (version == null) {
                if (namesAll || !hasOnlyTypes(model, module)) {
                    differences.add(module.name() + ": the backend does not have it");
                }
            } else if (!version.isEmpty()
                    && !module.version().isEmpty()
                    && !version.equals(module.version())
                    && !version.equals(module.revision())) {
                differences.add(module.name() + ": the backend has " + version + ", the model " + module.version());
            }
        }
        return differences;
    }

    private static boolean hasOnlyTypes(LoadedModel model, ModuleInfo module) {
        return model.schema().findModules(module.name()).stream()
                .allMatch(one -> Stream.of(
                                one.getChildNodes(), one.getAugmentations(), one.getDeviations(), one.getRpcs())
                        .allMatch(Collection::isEmpty));
    }

    /** Whether there is state at or below a node. */
    public static boolean hasState(SchemaNode node) {
        return !node.config() || node.children().stream().anyMatch(Observation::hasState);
    }
}
