package dev.trimtab.instruments;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.OutputStreamAppender;
import co.elastic.logging.logback.EcsEncoder;
import dev.trimtab.instruments.trace.Timelines;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.KeyValuePair;

/** Writes the log as JSON lines in the Elastic Common Schema, with transaction and trace. Whatever may quote a value is left out. */
public final class JsonLog extends EcsEncoder {
    /** The keys whose values are names, paths and numbers. All others may quote a value, and are left out. */
    static final Set<String> WITHOUT_VALUES = Set.of("""
            adapter address alarm byte bytes cause certificate cluster commit controller core count dependency differences edge
            failures file fingerprint first folder former from index instance issuer kept key-id kind leaves loop member model ms owner part path
            plugin port principal processor-percent processors reference release repository revision segment slice stage
            system target targets term tls to transaction user version workflow zone""".split("\\s+"));

    private static final Pattern OF_THE_PLATFORM =
            Pattern.compile("java\\.(.*Error|nio\\..*|net\\.(Bind|Connect|Socket).*|io\\.IOException)");
    private static final int CAUSES_MAX = 10;

    private final Timelines timelines;

    JsonLog(Timelines timelines) {
        this.timelines = timelines;
    }

    /** Takes the place of the encoder of each of the process's log streams. */
    public static void install(Timelines timelines) {
        var context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.getLogger(Logger.ROOT_LOGGER_NAME).iteratorForAppenders().forEachRemaining(appender -> {
            if (appender instanceof OutputStreamAppender<ILoggingEvent> stream) {
                var encoder = new JsonLog(timelines);
                encoder.setServiceName("trimtab");
                encoder.setContext(context);
                encoder.start();
                stream.setEncoder(encoder);
            }
        });
    }

    /** Called on the thread that logs, so the current span is the event's. */
    @Override
    public byte[] encode(ILoggingEvent event) {
        var plain = new LoggingEvent();
        plain.setInstant(event.getInstant());
        plain.setLevel(event.getLevel());
        plain.setLoggerName(event.getLoggerName());
        plain.setThreadName(event.getThreadName());
        plain.setMessage(event.getMessage()); // without its arguments
        plain.setMDCPropertyMap(fields(event));
        return super.encode(plain);
    }

    private Map<String, String> fields(ILoggingEvent event) {
        Map<String, String> fields = new TreeMap<>();
        SpanContext span = Span.current().getSpanContext();
        if (span.isValid()) {
            fields.put("trace.id", span.getTraceId());
            fields.put("span.id", span.getSpanId());
        }
        for (KeyValuePair pair : Objects.requireNonNullElse(event.getKeyValuePairs(), List.<KeyValuePair>of())) {
            if (WITHOUT_VALUES.contains(pair.key)) {
                fields.put("trimtab." + pair.key, String.valueOf(pair.value));
            }
            if (pair.key.equals("transaction") && pair.value instanceof Long transaction) {
                timelines.traceId(transaction).ifPresent(trace -> fields.putIfAbsent("trace.id", trace));
            }
        }
        IThrowableProxy thrown = event.getThrowableProxy();
        if (thrown != null) {
            fields.put("error.type", thrown.getClassName());
            fields.put("error.stack_trace", stackTrace(thrown, JsonLog::headline));
        }
        return fields;
    }

    /** The messages of the JVM, of files and of sockets quote no configuration. */
    private static String headline(IThrowableProxy thrown) {
        String type = thrown.getClassName();
        return OF_THE_PLATFORM.matcher(type).matches() ? type + ": " + thrown.getMessage() : type;
    }

    /** Returns the frames of an exception and its causes, each below the {@code headline} that it gets. */
    static String stackTrace(IThrowableProxy thrown, Function<IThrowableProxy, String> headline) {
        return Stream.iterate(thrown, Objects::nonNull, IThrowableProxy::getCause)
                .limit(CAUSES_MAX)
                .map(cause -> Stream.of(cause.getStackTraceElementProxyArray())
                        .map(frame -> "\n\t" + frame)
                        .collect(Collectors.joining("", headline.apply(cause), "")))
                .collect(Collectors.joining("\nCaused by: "));
    }
}
