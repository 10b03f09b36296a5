package dev.trimtab.southbound.netconf;

import dev.trimtab.engine.schema.SchemaNode;
import dev.trimtab.model.Path;
import dev.trimtab.southbound.backend.Backend;
import dev.trimtab.southbound.backend.BackendUnavailableException;
import dev.trimtab.southbound.backend.ReportListener;
import dev.trimtab.southbound.netconf.data.SubtreeFilter;
import dev.trimtab.southbound.netconf.data.XmlData;
import dev.trimtab.southbound.netconf.session.NetconfSession;
import dev.trimtab.southbound.netconf.session.RpcException;
import dev.trimtab.southbound.state.Observation;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads a device's state while one session lasts: when somebody asks, and at an interval. Each node at the top is read by itself. Thread-safe. */
final class StatePoller {
    private static final Logger log = LoggerFactory.getLogger(StatePoller.class);
    private static final Duration READER_WAIT = Duration.ofSeconds(3);

    private final NetconfConnection connection;
    private final NetconfSession main;
    private final XmlData codec;
    private final ReportListener follower;
    private final List<SchemaNode> tops;

    /** The reads that have not begun. All who ask until then share one. */
    private final Map<SchemaNode, CompletableFuture<Boolean>> waiting = new ConcurrentHashMap<>();

    private final Set<SchemaNode> failing = ConcurrentHashMap.newKeySet();
    private final ReentrantLock turn = new ReentrantLock(true);

    StatePoller(NetconfConnection connection, NetconfConnection.Live live, XmlData codec, ReportListener follower) {
        this.connection = connection;
        this.main = live.session();
        this.codec = codec;
        this.follower = follower;
        Set<String> modules = live.modules().stream().map(Backend.Module::name).collect(Collectors.toSet());
        this.tops = codec.root().children().stream()
                .filter(top -> Observation.hasState(top) && (modules.isEmpty() || modules.contains(top.module())))
                .toList();
    }

    /** Returns when the session has ended. */
    void run(Duration interval) {
        try {
            do {
                tops.forEach(top -> ask(top).join());
            } while (!main.awaitEnd(interval));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            follower.ended(false);
        }
    }

    /** See {@link Backend#refresh}. */
    boolean refresh(List<Path> paths) {
        CompletableFuture<?>[] reads = tops.stream()
                .filter(top -> paths.stream().anyMatch(path -> hasStateAt(top, path)))
                .map(this::ask)
                .toArray(CompletableFuture<?>[]::new);
        CompletableFuture.allOf(reads)
                .thenApply(_ -> true)
                .completeOnTimeout(false, READER_WAIT.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        return reads.length > 0;
    }

    private boolean hasStateAt(SchemaNode top, Path path) {
        if (path.isRoot()) {
            return true;
        }
        SchemaNode first = codec.root().child(path.elements().getFirst().name());
        return (first == null || first.equals(top))
                && codec.root().descendant(path).map(Observation::hasState).orElse(path.hasWildcard());
    }

    private CompletableFuture<Boolean> ask(SchemaNode top) {
        var done = new CompletableFuture<Boolean>();
        CompletableFuture<Boolean> shared = waiting.putIfAbsent(top, done);
        if (shared != null) {
            return shared;
        }
        Thread.startVirtualThread(() -> {
            turn.lock();
            try {
                waiting.remove(top, done);
                follower.told(List.of(top.path()), read(top));
                follower.flush();
            } finally {
                turn.unlock();
                done.complete(true);
            }
        });
        return done;
    }

    /** State that cannot be read is no longer shown. */
    private List<Backend.Reading> read(SchemaNode top) {
        try {
            List<Backend.Reading> found =
                    NetconfBackend.readings(codec.read(connection.reader().get(SubtreeFilter.ofState(top))), Path.ROOT);
            failing.remove(top);
            return found;
        } catch (IOException | RpcException | BackendUnavailableException e) {
            if (main.isOpen() && failing.add(top)) {
                log.atWarn()
                        .addKeyValue("address", connection.address())
                        .addKeyValue("path", top.path())
                        .addKeyValue("reason", e.getMessage())
                        .log("the device's state cannot be read");
            }
            return List.of();
        }
    }
}
