package dev.trimtab.app;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Bounds the rate of each of Ratis's loggers, which repeat a warning for every message. A logger that is set to INFO or below is not bounded.
 * Public because {@code logback.xml} names it. Thread-safe.
 */
public final class RaftLogRate extends TurboFilter {
    static final int LINES_PER_MINUTE = 5;

    /** Counts each logger's lines, for a minute from the first one. */
    private final Map<String, AtomicInteger> counts = CacheBuilder.newBuilder()
            .expireAfterWrite(Duration.ofMinutes(1))
            .<String, AtomicInteger>build()
            .asMap();

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable cause) {
        boolean isBounded = format != null // null if the caller only asks for the level
                && level.isGreaterOrEqual(logger.getEffectiveLevel())
                && logger.getEffectiveLevel().isGreaterOrEqual(Level.WARN)
                && logger.getName().startsWith("org.apache.ratis");
        return isBounded && (isOfStartOrStop(arguments) || count(logger) > LINES_PER_MINUTE)
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    /** Ratis logs an error for each message that arrives while it starts or stops. */
    private static boolean isOfStartOrStop(Object @Nullable [] arguments) {
        return arguments != null
                && Arrays.stream(arguments)
                        .anyMatch(one -> one instanceof Exception
                                && one.getClass().getSimpleName().equals("ServerNotReadyException"));
    }

    private int count(Logger logger) {
        return counts.computeIfAbsent(logger.getName(), _ -> new AtomicInteger())
                .incrementAndGet();
    }
}
