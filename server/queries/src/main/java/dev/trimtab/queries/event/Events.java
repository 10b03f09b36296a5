package dev.trimtab.queries.event;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Interners;
import com.google.common.collect.Multiset;
import dev.trimtab.core.authz.Principal;
import dev.trimtab.core.feed.Targets;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.log.history.History;
import dev.trimtab.core.read.ReadService;
import dev.trimtab.core.target.Models;
import dev.trimtab.engine.failure.Failure;
import dev.trimtab.engine.failure.FailureException;
import dev.trimtab.reviews.changerequest.ChangeRequests;
import dev.trimtab.reviews.changeset.ChangeSets;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.locks.ReentrantLock;

/** Gives readers of events, a bounded number at a time. Thread-safe. */
public final class Events {
    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Duration REQUESTS_KEPT = Duration.ofMillis(500);
    /** The last quarter of the readers is for subjects that have fewer than so many. */
    private static final int RESERVED_EACH = 2;

    private final EventSources sources;
    private final int readersMax;
    /** Holds the subject of each open reader. It is guarded by itself. */
    private final Multiset<String> open = HashMultiset.create();

    /** @param readersMax most readers at a time; a subject gets another one only while it has fewer than are free */
    public Events(
            ConfigStore store,
            History history,
            ReadService reads,
            Targets targets,
            Models models,
            ChangeSets changeSets,
            ChangeRequests requests,
            int readersMax) {
        this.sources = new EventSources(
                store,
                history,
                reads,
                targets,
                models,
                changeSets,
                requests,
                Suppliers.memoizeWithExpiration(requests::versions, REQUESTS_KEPT),
                new ReentrantLock(),
                Interners.newWeakInterner());
        this.readersMax = readersMax;
    }

    /**
     * Begins to read; the reader has to be closed.
     *
     * @param last index of the last transaction that the principal knows of; empty for new events only
     * @throws FailureException with {@code Throttled} when there are too many readers
     */
    public EventReader open(Principal principal, OptionalLong last) {
        String subject = principal.subject();
        synchronized (open) {
            if (open.size() >= readersMax) {
                throw full("the server has " + readersMax + " readers of events and takes no more");
            }
            int own = open.count(subject);
            int free = readersMax - open.size();
            if (own >= free || (own >= RESERVED_EACH && free <= readersMax / 4)) {
                throw full("you have " + own + " readers of events, and the " + free
                        + " that are free are kept for others; close one first");
            }
            open.add(subject);
        }
        return new EventReader(sources, principal, last, () -> close(subject));
    }

    private static FailureException full(String message) {
        return new Failure.Throttled(message, RETRY).asException();
    }

    private void close(String subject) {
        synchronized (open) {
            open.remove(subject);
        }
    }
}
