package dev.trimtab.instruments.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import dev.trimtab.core.candidate.PendingCommand;
import dev.trimtab.core.candidate.Stopwatch;
import dev.trimtab.engine.failure.Failure;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

class OverloadLogTest {
    private static final List<Stopwatch.Stage> STAGES =
            List.of(new Stopwatch.Stage("authorize", 0, 1), new Stopwatch.Stage("queue", 1, 5_000_000_001L));

    private final Logger log = (Logger) LoggerFactory.getLogger(OverloadLog.class);
    private final List<String> lines = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            lines.add(event.getMessage() + " " + event.getKeyValuePairs());
        }
    };
    private final AtomicLong now = new AtomicLong();

    @BeforeEach
    void listen() {
        appender.start();
        log.addAppender(appender);
    }

    @AfterEach
    void stop() {
        log.detachAppender(appender);
    }

    @Test
    void changeThatIsGivenUpIsLoggedWithItsStageAndTheProcessorTime() {
        new Metrics().answered(STAGES, 0, PendingCommand.GIVEN_UP);

        await().untilAsserted(() -> assertThat(lines)
                .anyMatch(line -> line.matches(
                        "changes fail.*processor-percent=\"\\d+\".*\"the store\", stage=\"queue\", ms=\"5000\".*")));
    }

    @Test
    void shortageIsLoggedOnceInAnInterval() {
        var overload = new OverloadLog(now::get, () -> 0.07, Runnable::run);

        overload.changeFailed(STAGES, PendingCommand.GIVEN_UP);
        overload.changeFailed(STAGES, PendingCommand.GIVEN_UP);
        overload.callFailed();
        now.addAndGet(OverloadLog.INTERVAL.toNanos());
        overload.callFailed();

        assertThat(lines)
                .filteredOn(line -> line.contains("processor-percent=\"7\""))
                .map(line -> line.substring(0, line.indexOf(" [")))
                .containsExactly(
                        "changes fail, and this node is short of processor time",
                        "requests fail, and this node is short of processor time");
    }

    @Test
    void handoverIsNoOverload() {
        new OverloadLog(now::get, () -> 0.99, Runnable::run).changeFailed(STAGES, Failure.Unavailable.LEADER);

        assertThat(lines).noneMatch(line -> line.contains("processor-percent=\"99\"") && line.contains("leader"));
    }

    @Test
    void processorIsNotBlamedWhenItHasTime() {
        var overload = new OverloadLog(now::get, () -> 1, Runnable::run);

        overload.callFailed();
        overload.changeFailed(STAGES, PendingCommand.GIVEN_UP);

        assertThat(lines)
                .filteredOn(line -> line.contains("processor-percent=\"100\""))
                .allMatch(line -> line.contains("although"))
                .isNotEmpty();
    }
}
