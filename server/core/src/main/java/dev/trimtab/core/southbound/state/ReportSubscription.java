package dev.trimtab.core.southbound.state;

import dev.trimtab.core.southbound.backend.Backend;
import dev.trimtab.core.southbound.backend.Backend.Reading;
import dev.trimtab.core.southbound.backend.Pauses;
import dev.trimtab.core.southbound.backend.ReportListener;
import dev.trimtab.model.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Follows what a backend reports at one path for as long as a session lasts. Reports may end before the session does, because they have a
 * connection of their own: then it asks for them again after a pause, which gets longer while they do not last.
 */
final class ReportSubscription {
    private static final Duration PAUSE_FIRST = Duration.ofMillis(500);
    private static final Duration PAUSE_MAX = Duration.ofMinutes(1);

    private final Backend backend;
    private final long session;
    private final Path path;
    private final Supplier<ReportListener> followers;

    /** @param followers gives a new one each time, because everything is told anew */
    ReportSubscription(Backend backend, long session, Path path, Supplier<ReportListener> followers) {
        this.backend = backend;
        this.session = session;
        this.path = path;
        this.followers = followers;
    }

    void begin() {
        begin(PAUSE_FIRST);
    }

    /** @param pause before the next attempt if this one does not last */
    private void begin(Duration pause) {
        if (backend.session() == session) {
            backend.follow(path, new Attempt(followers.get(), pause));
        }
    }

    private final class Attempt implements ReportListener {
        private final ReportListener follower;
        private final Duration pause;
        private final long begun = System.nanoTime();

        Attempt(ReportListener follower, Duration pause) {
            this.follower = follower;
            this.pause = pause;
        }

        @Override
        public void told(List<Path> gone, List<Reading> news) {
            follower.told(gone, news);
        }

        @Override
        public void ended(boolean refused) {
            follower.ended(refused);
            if (!refused) {
                boolean lasted = System.nanoTime() - begun > PAUSE_MAX.toNanos();
                Duration now = lasted ? PAUSE_FIRST : pause;
                CompletableFuture.delayedExecutor(now.toMillis(), TimeUnit.MILLISECONDS)
                        .execute(() -> begin(Pauses.after(now, PAUSE_MAX)));
            }
        }
    }
}
