package dev.trimtab.bench;

import dev.trimtab.access.policy.PolicyAuthorizer;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.feed.ChangeFeed;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.checkpoint.CheckpointFolder;
import dev.trimtab.core.log.encryption.FileKeys;
import dev.trimtab.core.log.retention.Retention;
import dev.trimtab.core.port.plugin.Plugins;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.runtime.controller.Supervised;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.core.target.Models;
import dev.trimtab.core.target.SystemModel;
import dev.trimtab.core.transaction.TransactionService;
import dev.trimtab.engine.validation.ServedModel;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.model.Value;
import dev.trimtab.queries.past.PastService;
import dev.trimtab.store.raft.RaftConfigStore;
import dev.trimtab.store.raft.RaftSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The transaction service on a Raft store on the disk, without the network, with one target. Changes may be made by many threads. */
final class Engine implements AutoCloseable {
    private static final TargetId TARGET = new TargetId("bench");
    private static final Principal ADMIN = new Principal("bench", Set.of("administrator"), "local");
    private static final FileKeys KEY = FileKeys.random();
    private static final int ENTRIES_AT_ONCE = 5000;
    /** From one changed entry to the next, so that no two of them are neighbours in memory; no divisor of the number of entries. */
    private static final int STEP = 7919;

    /** Nothing follows the changes here, and what they would hold for followers has a bound of its own, whatever is configured. */
    private static final int CHANGES_HELD = 1;

    private final Workload workload;
    private final ConfigStore store;
    private final PastService past;
    private final Targets targets = new Targets(new ChangeFeed(CHANGES_HELD));
    private final Supervised retention;
    private @Nullable TransactionService transactions;
    private final AtomicInteger changes = new AtomicInteger();
    private final Duration start;

    Engine(Workload workload, java.nio.file.Path folder) {
        this(workload, folder, TransactionSettings.DEFAULT);
    }

    Engine(Workload workload, java.nio.file.Path folder, TransactionSettings settings) {
        this.workload = workload;
        ServedModel served = ServedModel.of(workload.load());
        var authorizer = PolicyAuthorizer.inProcess(targets);
        long began = System.nanoTime();
        var opened = RaftConfigStore.open(RaftSettings.singleNode(folder, KEY));
        store = opened;
        var models = new Models(ServedModel.of(SystemModel.load()), List.of(served));
        past = new PastService(store, models, new ReadService(targets, authorizer));
        var checkpoints = new CheckpointFolder(folder.resolve("checkpoints"), opened.keyring());
        var service =
                new TransactionService(store, models, Plugins.NONE, targets, authorizer, Clock.systemUTC(), settings);
        try {
            service.start(checkpoints, List::of);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start = Duration.ofNanos(System.nanoTime() - began);
        retention = new Supervisor()
                .start(new Retention(store, targets, checkpoints, Clock.systemUTC()).controller(Duration.ofSeconds(1)));
        transactions = service;
        var id = served.model().id();
        String target = "{\"model\":\"" + id.name() + "\",\"version\":\"" + id.version() + "\"}";
        update(TargetId.SYSTEM, "/system/targets/target[name=" + TARGET + "]", target, false);
    }

    /** What it took to open the store and to have the configuration. */
    Duration start() {
        return start;
    }

    /** Adds the entries {@code from} to {@code to}, exclusive. */
    void fill(int from, int to) {
        for (int first = from; first < to; first += ENTRIES_AT_ONCE) {
            update(TARGET, "/", workload.json(first, Math.min(to, first + ENTRIES_AT_ONCE)), false);
        }
    }

    /** Gives a leaf of one of the first {@code entries} entries a value it does not have; keeps it unless {@code dryRun}. */
    void change(int entries, boolean dryRun) {
        int number = changes.getAndIncrement();
        int entry = (int) ((long) number * STEP % entries);
        update(TARGET, workload.path(entry), workload.value(number), dryRun);
    }

    Revision revision() {
        return targets.require(TARGET).snapshot().revision();
    }

    /** Finds out who set each leaf. */
    void blame() {
        past.blame(ADMIN, TARGET, Path.ROOT);
    }

    /** Compares the present configuration with the one at an earlier revision. */
    void diff(Revision from) {
        past.difference(ADMIN, TARGET, from, revision());
    }

    /** Validates {@code json} as the whole configuration. */
    void check(byte[] json) {
        commit(new Operation.Replace(TARGET, Path.ROOT, new Value.Json(json, true)), true);
    }

    private void update(TargetId target, String path, String json, boolean dryRun) {
        var value = new Value.Json(json.getBytes(StandardCharsets.UTF_8), true);
        commit(new Operation.Update(target, Path.parse(path), value), dryRun);
    }

    private void commit(Operation operation, boolean dryRun) {
        Objects.requireNonNull(transactions).commit(new Command(ADMIN, List.of(operation), "", "", Map.of(), dryRun));
    }

    /** Bytes that the trees and their indexes hold, without the history; the engine takes no changes after it. */
    long releaseTrees() {
        long with = Heap.used();
        close(transactions);
        transactions = null;
        return with - Heap.used();
    }

    private static void close(@Nullable TransactionService service) {
        if (service != null) {
            service.close();
        }
    }

    @Override
    public void close() {
        retention.close();
        close(transactions);
        store.close();
    }
}
