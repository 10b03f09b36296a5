package dev.trimtab.feature.rollouts.health;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Comparators;
import dev.trimtab.core.Kernel;
import dev.trimtab.core.feed.TargetView;
import dev.trimtab.feature.rollouts.health.Snapshot.Reading;
import dev.trimtab.model.Path;
import dev.trimtab.model.Revision;
import dev.trimtab.model.TargetId;
import dev.trimtab.southbound.control.Backends;
import dev.trimtab.southbound.state.FreshState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Asks the backends for all health checks of a server, and spares them calls. Thread-safe. */
public final class Inquiries {
    private static final Duration MEMORY = Duration.ofMinutes(10);
    private static final Duration PAUSE_FIRST = Duration.ofSeconds(4);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(16);

    /** This is longer than the time between two polls of a health check. */
    private static final Duration ANSWERS_KEPT = Duration.ofSeconds(45);

    private final Kernel kernel;
    private final Backends backends;
    private final Cache<TargetId, Pause> pauses =
            CacheBuilder.newBuilder().expireAfterWrite(MEMORY).build();

    /** The logins that have worked before a change. */
    private final Cache<Configured, Backends.Login> logins =
            CacheBuilder.newBuilder().expireAfterWrite(MEMORY).build();

    private final Cache<Question, Survey> unfinished =
            CacheBuilder.newBuilder().expireAfterWrite(ANSWERS_KEPT).build();

    /**
     * What a survey is for. No answer serves another question, or one from before a change could pass for one from after it.
     *
     * @param baseline the time of the baseline that it is compared with; null for none
     */
    record Question(Set<String> targets, @Nullable Instant baseline, boolean isAfterUndo) {}

    private record Pause(Instant end, Duration length) {}

    private record Configured(TargetId target, Revision revision) {}

    /** When a login is asked for, which decides whether an earlier one may answer. */
    public enum Occasion {
        DRY_RUN,
        /** A login that has worked with the same configuration counts. */
        BASELINE,
        COMPARISON
    }

    public Inquiries(Kernel kernel, Backends backends) {
        this.kernel = kernel;
        this.backends = backends;
    }

    /** Begins a survey, or goes on with an equal one that a device has just put off. */
    Survey survey(Question question) {
        return Objects.requireNonNullElseGet(unfinished.asMap().remove(question), () -> new Survey(question));
    }

    /** One reading of some targets. A device that limits our calls is left alone for a while, and then asked only for the rest. */
    final class Survey {
        private final Question question;
        private final Map<Configured, FreshState.Answers> ofThrottled = new ConcurrentHashMap<>();
        private volatile boolean isUnfinished;

        private Survey(Question question) {
            this.question = question;
        }

        /** Blocks. */
        FreshState state(TargetView view, Reading way, List<Path> lists) {
            TargetId target = view.snapshot().target();
            if (way == Reading.REPORT) {
                return backends.reportedState(
                        target, lists, () -> kernel.targets().findLoaded(target));
            }
            Pause pause = pauses.getIfPresent(target);
            if (pause != null && kernel.clock().instant().isBefore(pause.end)) {
                isUnfinished = true;
                return FreshState.THROTTLED;
            }
            var key = new Configured(target, view.snapshot().revision());
            FreshState.Answers answers = ofThrottled.getOrDefault(key, new FreshState.Answers());
            int before = answers.count();
            FreshState state = backends.readState(view, lists, answers);
            if (state.isThrottled()) {
                Duration length = pause == null || answers.count() > before
                        ? PAUSE_FIRST
                        : Comparators.min(pause.length.multipliedBy(2), PAUSE_MAX);
                pauses.put(target, new Pause(kernel.clock().instant().plus(length), length));
                ofThrottled.put(key, answers);
                isUnfinished = true;
            } else {
                pauses.invalidate(target);
            }
            return state;
        }

        boolean isStreaming(TargetView view) {
            return backends.isStreaming(view.snapshot().target());
        }

        /** Ends a poll. The answers are kept until one poll has those of all devices. */
        void end() {
            if (isUnfinished) {
                isUnfinished = false;
                unfinished.put(question, this);
            }
        }
    }

    /** Returns empty for a target without a device. Blocks. */
    Optional<Backends.Login> logIn(TargetId target, Occasion occasion) {
        if (occasion == Occasion.COMPARISON) {
            return backends.logIn(target);
        }
        var key = new Configured(
                target,
                kernel.targets()
                        .find(target)
                        .map(view -> view.snapshot().revision())
                        .orElse(Revision.NONE));
        Optional<Backends.Login> login =
                Optional.ofNullable(logins.getIfPresent(key)).filter(_ -> occasion == Occasion.BASELINE);
        if (login.isEmpty()) {
            logins.invalidate(key);
            login = backends.logIn(target);
            login.filter(one -> one.failure().isEmpty()).ifPresent(one -> logins.put(key, one));
        }
        return login;
    }
}
