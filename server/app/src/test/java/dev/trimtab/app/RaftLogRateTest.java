package dev.trimtab.app;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import ch.qos.logback.core.read.ListAppender;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RaftLogRateTest {
    @ParameterizedTest
    @CsvSource({"org.apache.ratis.server, WARN, 5", "org.apache.ratis.server, INFO, 20", "dev.trimtab, WARN, 20"})
    void onlyWarningsOfRatisAreBoundedUnlessSomebodyAsksForMore(String name, String level, int shown) {
        var context = new LoggerContext();
        context.setMDCAdapter(new LogbackMDCAdapter());
        context.addTurboFilter(new RaftLogRate());
        var lines = new ListAppender<ILoggingEvent>();
        lines.start();
        Logger logger = context.getLogger(name);
        logger.setLevel(Level.toLevel(level));
        logger.addAppender(lines);

        for (int i = 0; i < 20; i++) {
            logger.debug("is not counted");
            logger.warn("fails for the {}th time", i);
        }

        assertThat(lines.list).hasSize(shown);
    }
}
