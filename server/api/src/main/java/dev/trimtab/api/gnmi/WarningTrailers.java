package dev.trimtab.api.gnmi;

import com.google.common.base.Ascii;
import dev.trimtab.changes.Answer;
import dev.trimtab.changes.Deferral;
import dev.trimtab.core.command.Notices;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Sends the warnings of a call, and the id of its deferred change, in its trailers: gNMI's messages have no place for them. */
final class WarningTrailers implements ServerInterceptor {
    /** Clients refuse metadata of more than 8 KiB. */
    private static final int WARNINGS_MAX = 5;

    /** A subscription in the mode POLL may go on for ever. */
    private static final int WARNINGS_KEPT = 100;

    private static final int CHARACTERS_MAX = 1200;

    private static final Metadata.Key<String> WARNING =
            Metadata.Key.of("trimtab-warning", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Queue<String>> WARNINGS = Context.key("warnings");
    private static final Metadata.Key<String> DEFERRED =
            Metadata.Key.of("trimtab-" + Deferral.NAME, Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<AtomicReference<@Nullable String>> ID = Context.key("id of the deferred change");

    /** Names the change that goes on after the call that is being answered. */
    static void name(String id) {
        Objects.requireNonNull(ID.get(), "an RPC came past its interceptors").set(id);
    }

    /** Adds lines of ASCII to the call that is being answered. */
    static void add(List<String> warnings) {
        Queue<String> all = Objects.requireNonNull(WARNINGS.get(), "an RPC came past its interceptors");
        warnings.stream()
                .filter(line -> all.size() <= WARNINGS_KEPT && !all.contains(line))
                .forEach(all::add);
    }

    /** Adds the warnings of a change, what its verification cannot see, and a line for each reason why values will not be in effect. */
    static void add(Answer answer) {
        List<String> lines = new ArrayList<>(answer.warnings());
        Objects.requireNonNullElse(answer.deferral(), Deferral.NONE)
                .unwatched()
                .forEach(gap -> lines.add("not watched " + gap));
        answer.result().notices().ineffective().stream()
                .collect(Collectors.groupingBy(Notices.Ineffective::reason, LinkedHashMap::new, Collectors.toList()))
                .forEach((reason, all) -> lines.add(reason + " Not in effect (" + all.size() + "): "
                        + all.stream()
                                .map(one -> one.target() + " " + one.path())
                                .collect(Collectors.joining(", "))));
        if (lines.size() > WARNINGS_MAX) {
            lines.add(
                    WARNINGS_MAX - 1,
                    (lines.size() - WARNINGS_MAX + 1) + " more warnings; a dry run over REST lists all");
        }
        add(lines.stream()
                .map(line -> Ascii.truncate(line, CHARACTERS_MAX, "...").replaceAll("[^ -~]", "?"))
                .toList());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Queue<String> warnings = new ConcurrentLinkedQueue<>();
        var id = new AtomicReference<@Nullable String>();
        var warning = new ForwardingServerCall.SimpleForwardingServerCall<>(call) {
            @Override
            public void close(Status status, Metadata trailers) {
                warnings.stream().limit(WARNINGS_MAX).forEach(line -> trailers.put(WARNING, line));
                Optional.ofNullable(id.get()).ifPresent(text -> trailers.put(DEFERRED, text));
                super.close(status, trailers);
            }
        };
        return Contexts.interceptCall(Context.current().withValues(WARNINGS, warnings, ID, id), warning, headers, next);
    }
}
