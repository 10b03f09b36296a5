package dev.trimtab.feature.services.status;

import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.trimtab.claims.ClaimIndex;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.Change;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.runtime.controller.Controller;
import dev.trimtab.core.target.TargetSnapshot;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.feature.services.catalog.Catalog;
import dev.trimtab.feature.services.catalog.CatalogReader;
import dev.trimtab.feature.services.catalog.Offer;
import dev.trimtab.feature.services.catalog.Templates;
import dev.trimtab.instruments.metrics.Samples;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/** Keeps the {@link StatusTable} up to date: in the background, and before a read. Without services it sleeps. Thread-safe. */
public final class StatusTracker implements Controller {
    private static final Duration PAUSE = Duration.ofMillis(100);

    /** The deliveries of adapters are not in the feed. */
    private static final Duration POLL = Duration.ofSeconds(1);

    private static final Duration IDLE = Duration.ofHours(1);

    private final Kernel kernel;
    private final Backends backends;
    private final Targets targets;
    private final CatalogReader catalogs;
    private final ChangeFeed.Cursor cursor;
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Catalog catalog;
    private volatile Map<String, Multiset<Status>> counts = Map.of();
    private StatusTable table;
    private Set<String> compiled = Set.of();
    private boolean isCurrent;
    private boolean isStopped;

    public StatusTracker(Kernel kernel, Backends backends, CatalogReader catalogs) {
        this.backends = backends;
        this.kernel = kernel;
        this.targets = kernel.targets();
        this.catalogs = catalogs;
        this.catalog = catalogs.in(targets);
        this.table = new StatusTable(targets);
        this.cursor = targets.feed().open(this::isWanted);
    }

    private boolean isWanted(Change change) {
        return change.target().equals(TargetId.SYSTEM)
                ? change.tree() == Change.Tree.INTENDED || !catalog.offers().isEmpty()
                : catalog.byTarget().containsKey(change.target());
    }

    @Override
    public String name() {
        return "service-status";
    }

    @Override
    public boolean isLeaderOnly() {
        return true;
    }

    @Override
    public Thread.Builder thread() {
        return Thread.ofPlatform().daemon();
    }

    @Override
    public void run(Context context) throws InterruptedException {
        do {
            tryUpdate();
            context.succeeded();
        } while (!(cursor.next(catalog.offers().isEmpty() ? IDLE : POLL) instanceof ChangeFeed.Batch.Closed)
                && context.sleep(PAUSE));
    }

    @Override
    public void stop() {
        lock.lock();
        try {
            isStopped = true;
            cursor.close();
            replace(new StatusTable(targets));
        } finally {
            lock.unlock();
        }
    }

    /** Updates the state of the instances that a target holds, if there are any and something has changed. */
    public void beforeRead(TargetId target) {
        Catalog known = catalogs.in(targets);
        if (known.byTarget().containsKey(target)
                && known.definitions().keySet().stream()
                        .anyMatch(service -> known.offers().containsKey(new Offer.Id(service, target)))
                && (cursor.position() < targets.feed().last() || lock.isLocked())) {
            try {
                tryUpdate();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** The configuration stays readable while a model is being loaded, or a large table is being made. */
    private void tryUpdate() throws InterruptedException {
        if (lock.tryLock(1, TimeUnit.SECONDS)) {
            try {
                update();
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Unavailable)) {
                    throw e;
                }
            } finally {
                lock.unlock();
            }
        }
    }

    /** Asks the table, once it has all that is committed. Fails with {@code Unavailable} while a model is being loaded. */
    public <T> T read(Function<StatusTable, T> query) {
        lock.lock();
        try {
            update();
            return query.apply(table);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw unavailable();
        } finally {
            lock.unlock();
        }
    }

    private void update() throws InterruptedException {
        if (isStopped) {
            throw unavailable();
        }
        boolean wasCurrent = isCurrent;
        isCurrent = false; // an exception leaves the table half changed
        if (!wasCurrent || !followFeed()) {
            replace(load());
        }
        table.show(kernel.clock().instant());
        counts = table.counts();
        isCurrent = true;
    }

    private boolean followFeed() throws InterruptedException {
        long shown = kernel.transactions().shown();
        if (!(cursor.next(Duration.ZERO) instanceof ChangeFeed.Batch.Changes(List<Change> changes))) {
            return false;
        }
        for (Change change : changes) {
            if (change.transaction() > shown) {
                break; // its other targets are still to come
            }
            if (change.tree() == Change.Tree.INTENDED
                    && !(change.target().equals(TargetId.SYSTEM)
                            ? hasSameServices()
                            : table.follow(change.view().snapshot(), change.edits()))) {
                return false;
            }
            cursor.moveTo(change.sequence());
        }
        return true;
    }

    private boolean hasSameServices() {
        Catalog now = catalogs.in(targets);
        return now.offers().equals(catalog.offers())
                && catalogs.compile(now, kernel.models()::find)
                        .compiled()
                        .keySet()
                        .equals(compiled);
    }

    private StatusTable load() {
        cursor.moveTo(targets.feed().last());
        catalog = catalogs.in(targets);
        Templates templates = catalogs.compile(catalog, kernel.models()::find);
        compiled = templates.compiled().keySet();
        Map<TargetId, TargetSnapshot> snapshots = Maps.toMap(
                catalog.byTarget().keySet(),
                target -> targets.find(target)
                        .orElseThrow(StatusTracker::unavailable)
                        .snapshot());
        var fresh = new StatusTable(targets);
        for (Offer offer : catalog.offers().values()) {
            if (!Objects.requireNonNull(snapshots.get(offer.home().id()))
                    .model()
                    .id()
                    .equals(offer.home().model())) {
                throw unavailable(); // its migration is being published
            }
            templates.of(offer).ifPresent(template -> fresh.add(offer, template));
        }
        snapshots.forEach((target, snapshot) -> fresh.add(
                snapshot,
                new ClaimIndex(kernel.transactions()).of(snapshot),
                new BackendSync(targets, kernel.store(), backends, target)));
        return fresh;
    }

    private void replace(StatusTable next) {
        table.withdraw(next, kernel.clock().instant());
        table = next;
    }

    private static FailureException unavailable() {
        return new Failure.Unavailable("the status of services", POLL).asException();
    }

    public void metrics(Samples samples) {
        Samples.Family instances = samples.gauge("service_instances", "Instances of services", "service", "status");
        counts.forEach((service, byStatus) -> {
            for (Status status : Status.values()) {
                instances.add(byStatus.count(status), service, status.word());
            }
        });
    }
}
