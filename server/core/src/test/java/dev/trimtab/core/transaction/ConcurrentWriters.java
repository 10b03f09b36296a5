package dev.trimtab.core.transaction;

import static dev.trimtab.core.transaction.TestServer.ADMIN;
import static dev.trimtab.core.transaction.TestServer.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimtab.core.command.Command;
import dev.trimtab.core.command.CommitResult;
import dev.trimtab.core.command.Operation;
import dev.trimtab.core.commit.TransactionSettings;
import dev.trimtab.core.log.Append;
import dev.trimtab.core.log.CommitOutcome;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.RecordChange;
import dev.trimtab.core.log.StoredRecord;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.Path;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Many writers on two servers with one store that refuses some batches, loses some answers, and lets some batches land late.
 *
 * <p>Each writer knows what became of its own items, whatever the others do: it sends a command again, under the same idempotency key,
 * until it has a definite answer.
 */
public final class ConcurrentWriters {
    private static final TargetId SHOP = new TargetId("shop");
    private static final TargetId STALL = new TargetId("stall");
    private static final int WRITERS = 12;
    private static final int KEYS = 4;

    private final ConfigStore store;
    private final Random random;
    private final int changes;
    private List<Append> late = List.of();

    private ConcurrentWriters(ConfigStore store, long seed, int changes) {
        this.store = store;
        this.random = new Random(seed);
        this.changes = changes;
    }

    /**
     * Lets them write, and checks what they were told against what both servers have at the end, also after a restart.
     *
     * @param store empty; closed at the end
     * @param changes of each writer
     */
    public static void check(ConfigStore store, long seed, int changes) throws Exception {
        new ConcurrentWriters(store, seed, changes).run();
    }

    private void run() throws Exception {
        Models models = TestModels.all();
        ConfigStore unreliable = StoreWithCommit.of(store, this::commit);
        try (var one = new TestServer(models, unreliable, TransactionSettings.DEFAULT);
                var other = new TestServer(models, unreliable, TransactionSettings.DEFAULT);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            AtomicReference<String> early = watch(one);
            send(one, "shops", List.of(), target(SHOP), target(STALL));
            await().until(() -> other.targets().find(STALL).isPresent());
            List<Writer> writers = new ArrayList<>();
            List<Future<?>> running = new ArrayList<>();
            for (int i = 0; i < WRITERS; i++) {
                var writer = new Writer(i, i % 3 == 0 ? other : one, new Random(random.nextLong()));
                writers.add(writer);
                running.add(threads.submit(writer::run));
            }
            for (Future<?> writer : running) {
                writer.get();
            }
            land();
            one.restart(); // compares the checkpoint with the whole log
            assertThat(early).hasValue("");
            String shop = OneTarget.read(one, SHOP);
            writers.forEach(writer -> writer.requireAsTold(shop));
        } catch (ExecutionException e) {
            throw new AssertionError(e.getCause());
        }
    }

    /** Notes a transaction that is shown before it is in the log. */
    private AtomicReference<String> watch(TestServer server) {
        var early = new AtomicReference<>("");
        server.targets()
                .feed()
                .watch(() -> server.targets().find(SHOP).ifPresent(shop -> {
                    if (shop.snapshot().transaction() > store.lastIndex()) {
                        early.set("transaction " + shop.snapshot().transaction());
                    }
                }));
        return early;
    }

    private synchronized List<CommitOutcome> commit(List<Append> batch) {
        land();
        return switch (random.nextInt(12)) {
            case 0 -> throw new Failure.Unavailable("the store", Duration.ofSeconds(1)).asException();
            case 1 -> {
                store.commit(batch);
                throw new Failure.OutcomeUnknown("?").asException();
            }
            case 2 -> {
                late = batch;
                throw new Failure.OutcomeUnknown("?").asException();
            }
            default -> store.commit(batch);
        };
    }

    private synchronized void land() {
        if (!late.isEmpty()) {
            store.commit(late);
            late = List.of();
        }
    }

    private static Operation target(TargetId target) {
        return update(
                TargetId.SYSTEM,
                "/system/targets/target[name=" + target + "]",
                "{\"model\":\"shop\",\"version\":\"1.0.0\"}");
    }

    /** What is definitely wrong with a command; nothing when it is committed. */
    private static Optional<Failure> send(
            TestServer server, String key, List<RecordChange> records, Operation... operations) {
        var command = new Command(ADMIN, List.of(operations), "", key, Map.of(), false).with(records);
        while (true) {
            try {
                CommitResult result = server.service().commit(command);
                result.revisions()
                        .forEach((target, revision) -> assertThat(server.targets()
                                        .require(target)
                                        .snapshot()
                                        .revision())
                                .isGreaterThanOrEqualTo(revision));
                return Optional.empty();
            } catch (FailureException e) {
                if (!(e.failure() instanceof Failure.Unavailable
                        || e.failure() instanceof Failure.OutcomeUnknown
                        || e.failure() instanceof Failure.Conflict)) {
                    return Optional.of(e.failure());
                }
            }
        }
    }

    /** One writer with items of its own, which others may order. */
    private final class Writer {
        private final int number;
        private final TestServer server;
        private final Random random;
        private final Map<String, Integer> items = new TreeMap<>();
        private int sent;

        private Writer(int number, TestServer server, Random random) {
            this.number = number;
            this.server = server;
            this.random = random;
        }

        private void run() {
            for (int i = 0; i < changes; i++) {
                String item = "item-" + number + "-" + random.nextInt(KEYS);
                switch (random.nextInt(5)) {
                    case 0 -> create(item);
                    case 1 -> delete(item);
                    case 2 -> order("item-" + random.nextInt(WRITERS) + "-" + random.nextInt(KEYS));
                    case 3 -> note(item);
                    default -> price(item);
                }
            }
        }

        private Optional<Failure> send(List<RecordChange> records, Operation... operations) {
            return ConcurrentWriters.send(server, number + "/" + sent++, records, operations);
        }

        private void create(String item) {
            var json = OneTarget.json("{'price':" + sent + "}");
            int price = sent;

            Optional<Failure> refusal = send(List.of(), new Operation.Create(SHOP, path(item), json));

            assertThat(refusal.isPresent()).as("%s", refusal).isEqualTo(items.containsKey(item));
            items.putIfAbsent(item, price);
        }

        /** The same price in both targets, or in none. */
        private void price(String item) {
            int price = sent;
            String json = "{\"price\":" + price + "}";

            assertThat(send(
                            List.of(),
                            update(SHOP, path(item).toString(), json),
                            update(STALL, path(item).toString(), json)))
                    .isEmpty();

            items.put(item, price);
        }

        private void delete(String item) {
            Optional<Failure> refusal = send(List.of(), new Operation.Delete(SHOP, path(item)));
            if (refusal.isEmpty()) {
                items.remove(item);
            } else {
                assertThat(refusal.get()).isInstanceOf(Failure.Invalid.class); // somebody has ordered it
            }
        }

        private void order(String item) {
            send(List.of(), update(SHOP, "/order[id=" + number + "]/item", "\"" + item + "\""));
        }

        /** Changes a price if a record of this writer is as it was, which is sometimes not so. */
        private void note(String item) {
            Optional<StoredRecord> present = store.find("writer/" + number);
            boolean isStale = random.nextBoolean();
            byte[] value = {(byte) sent};
            var change = new RecordChange(
                    "writer/" + number,
                    present.map(StoredRecord::version).orElse(RecordChange.ABSENT) + (isStale ? 1 : 0),
                    Optional.of(value));
            int price = sent;

            Optional<Failure> refusal =
                    send(List.of(change), update(SHOP, path(item).toString(), "{\"price\":" + price + "}"));

            assertThat(refusal.isPresent()).as("%s", refusal).isEqualTo(isStale);
            if (!isStale) {
                items.put(item, price);
                assertThat(store.find("writer/" + number).orElseThrow().value()).isEqualTo(value);
            }
        }

        private void requireAsTold(String shop) {
            items.forEach((item, price) -> assertThat(shop).contains("{'name':'" + item + "','price':" + price + "}"));
            assertThat(shop.split("'name':'item-" + number + "-", -1)).hasSize(items.size() + 1);
        }
    }

    private static Path path(String item) {
        return Path.parse("/item[name=" + item + "]");
    }
}
