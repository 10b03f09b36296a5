package dev.trimtab.southbound.records;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.Outcomes;
import dev.trimtab.core.log.TargetResult;
import dev.trimtab.core.runtime.controller.Supervisor;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ResultsTest {
    private static final TargetId ONE = new TargetId("one");
    private static final TargetId TWO = new TargetId("two");
    private static final Map<TargetId, Revision> BOTH = Map.of(ONE, new Revision(1), TWO, new Revision(1));
    private static final Duration LONG = Duration.ofSeconds(20);

    private final ConfigStore store = ConfigStore.inMemory();
    private final Results results = new Results(store, new Outcomes(store, _ -> Set.of()));
    private Runnable stop = () -> {};

    private void start() {
        stop = new Supervisor().start(results)::close;
    }

    @AfterEach
    void stop() {
        stop.run();
        store.close();
    }

    @Test
    void waitEndsWhenTheLastTargetHasAnsweredWhateverItAnswered() throws Exception {
        start();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<List<TargetResult>> waiting = clients.submit(() -> results.await(7, BOTH, LONG));
            results.add(List.of(answer(ONE, TargetResult.Status.APPLIED)));
            results.add(List.of(answer(TWO, TargetResult.Status.REFUSED)));

            assertThat(waiting.get()).extracting(TargetResult::target).containsExactly(ONE, TWO);
        }
    }

    @Test
    void atTheLimitThereIsWhatWasAnsweredUntilThen() throws Exception {
        start();
        results.add(List.of(answer(ONE, TargetResult.Status.APPLIED)));
        results.await(7, Map.of(ONE, new Revision(1)), LONG);

        assertThat(results.await(7, BOTH, Duration.ofMillis(50)))
                .extracting(TargetResult::target)
                .containsExactly(ONE);
    }

    @Test
    void transactionOfNoTargetWaitsForNothing() throws InterruptedException {
        assertThat(results.await(7, Map.of(), LONG)).isEmpty();
    }

    @Test
    void closeEndsEveryWait() throws Exception {
        start();
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<List<TargetResult>> waiting = clients.submit(() -> results.await(7, BOTH, LONG));
            stop.run();

            assertThat(waiting.get()).isEmpty();
        }
    }

    @Test
    void orderlyStopRecordsWhatIsQueued() throws InterruptedException {
        results.add(List.of(answer(ONE, TargetResult.Status.APPLIED), answer(TWO, TargetResult.Status.REFUSED)));
        start();

        stop.run();

        assertThat(store.results(7)).hasSize(2);
    }

    private static TargetResult answer(TargetId target, TargetResult.Status status) {
        return new TargetResult(target, 7, new Revision(1), status, Instant.EPOCH, "");
    }
}
