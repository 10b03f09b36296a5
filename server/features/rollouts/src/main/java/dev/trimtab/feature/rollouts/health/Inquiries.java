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
import java.util.Optional;

/** Asks the backends for all health checks of a server, and spares them calls. Thread-safe. */
public final class Inquiries {
    private static final Duration MEMORY = Duration.ofMinutes(10);
    private static final Duration PAUSE_FIRST = Duration.ofSeconds(4);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(16);

    private final Kernel kernel;
    private final Backends backends;
    private final Cache<TargetId, Pause> pauses =
            CacheBuilder.newBuilder().expireAfterWrite(MEMORY).build();

    /** The logins that have worked before a change. */
    private final Cache<Configured, Backends.Login> logins =
            CacheBuilder.newBuilder().expireAfterWrite(MEMORY).build();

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

    /** A device that has limited our calls is left alone for a while. Blocks. */
    FreshState state(TargetView view, Reading way, List<Path> lists) {
        TargetId target = view.snapshot().target();
        if (way == Reading.REPORT) {
            return backends.reportedState(target, lists, () -> kernel.targets().findLoaded(target));
        }
        Pause pause = pauses.getIfPresent(target);
        if (pause != null && kernel.clock().instant().isBefore(pause.end)) {
            return FreshState.THROTTLED;
        }
        FreshState state = backends.readState(view, lists);
        if (state.isThrottled()) {
            Duration length = pause == null ? PAUSE_FIRST : Comparators.min(pause.length.multipliedBy(2), PAUSE_MAX);
            pauses.put(target, new Pause(kernel.clock().instant().plus(length), length));
        } else {
            pauses.invalidate(target);
        }
        return state;
    }

    boolean isStreaming(TargetView view) {
        return backends.isStreaming(view.snapshot().target());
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
