package dev.trimtab.queries.list;

import dev.trimtab.core.authz.Action;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.read.AnswerSource;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.read.VisibleTarget;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.model.TargetId;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One principal's question, with where its answers come from. For one thread. */
public record Inquiry(
        ReadService reads, Principal principal, RowQuestion question, AnswerSource source, AnswerSource.From from) {
    private static final int DEVICES_AT_ONCE = 32;

    /** No further device is asked after that. */
    private static final Duration TIME_MAX = Duration.ofMinutes(1);

    /** One target. Without {@code visible}, the data says why. */
    private record Asked(TargetId target, @Nullable VisibleTarget visible, AnswerSource.Data data) {}

    boolean readsDevices() {
        return from == AnswerSource.From.DEVICE;
    }

    /** The results in the order of the targets, which are taken as they are needed. */
    Stream<Map.Entry<TargetId, RowQuestion.Result>> results(Stream<TargetId> targets) {
        long end = System.nanoTime() + TIME_MAX.toNanos();
        Stream<Supplier<Asked>> work = targets.map(target -> readsDevices() && System.nanoTime() - end > 0
                ? unknown(
                        target,
                        "there was no time left to ask the device; select fewer targets, or save the question as a rule")
                : prepare(target));
        Stream<Asked> asked = readsDevices()
                ? work.gather(Gatherers.mapConcurrent(DEVICES_AT_ONCE, Supplier::get))
                : work.map(Supplier::get);
        return asked.map(one -> Map.entry(one.target(), result(one)));
    }

    private RowQuestion.Result result(Asked asked) {
        VisibleTarget visible = asked.visible();
        return visible == null ? RowQuestion.Result.unknown(asked.data().gap()) : question.ask(visible, asked.data());
    }

    private Supplier<Asked> prepare(TargetId target) {
        VisibleTarget visible;
        try {
            visible = reads.find(principal, Action.READ, target).orElse(null);
        } catch (FailureException e) {
            if (e.failure() instanceof Failure.Unavailable) {
                return unknown(target, "the model is still being loaded");
            }
            throw e;
        }
        if (visible == null) {
            return unknown(target, "the target was removed meanwhile");
        }
        Supplier<AnswerSource.Data> data = question.data(visible.view().snapshot(), source, from);
        return () -> new Asked(target, visible, data.get());
    }

    private static Supplier<Asked> unknown(TargetId target, String reason) {
        return () -> new Asked(target, null, AnswerSource.Data.unknown(reason));
    }
}
