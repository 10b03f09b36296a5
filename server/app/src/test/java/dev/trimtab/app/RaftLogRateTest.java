package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftLogRateTest {
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    private Logger logger(String name, String level) {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.addTurboFilter(new RaftLogRate());
        lines.start();
        Logger logger = context.getLogger(name);
        logger.setLevel(Level.toLevel(level));
        logger.addAppender(lines);
        return logger;
    }

    @ParameterizedTest
    @CsvSource({"org.apache.ratis.server, WARN, 5", "org.apache.ratis.server, INFO, 20", "dev.trimtab, WARN, 20"})
    void onlyWarningsOfRatisAreBoundedUnlessSomebodyAsksForMore(String name, String level, int shown) {
        Logger logger = logger(name, level);

        for (int i = 0; i < 20; i++) {
            logger.debug("is not counted");
            logger.warn("fails for the {}th time", i);
        }

        assertThat(lines.list).hasSize(shown);
    }

    @Test
    void messageThatArrivesDuringAStopIsNoError() {
        logger("org.apache.ratis.server", "WARN")
                .error("{}: Failed appendEntries* {}", "member", "request", new ServerNotReadyException("it stops"));

        assertThat(lines.list).isEmpty();
    }
}
