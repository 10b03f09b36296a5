package dev.trimtab.adapter.sdcore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.trimtab.adapter.kit.BackendException;
import dev.trimtab.adapter.kit.http.Answer;
import dev.trimtab.adapter.kit.http.JsonHttp;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Whom each core lists as its subscribers. A long list is asked for once a minute, and after writes. Thread-safe; calls block. */
final class Listings {

    private static final int SHORT_MAX = 1000;
    private static final Duration LONG_KEPT = Duration.ofMinutes(1);

    private final JsonHttp http;
    private final Clock clock;
    private final Duration shortKept;
    private final Map<URI, Listing> last = new ConcurrentHashMap<>();
    private final Map<URI, Integer> writes = new ConcurrentHashMap<>();

    /**
     * One who has left a group is not listed, although the core keeps the keys.
     *
     * @param served those of all who are in a network
     * @param isTold false if the core refused the question
     * @param writes how many there were before it was asked for
     */
    record Listing(Set<String> all, Set<String> served, boolean isTold, Instant askedAt, int writes) {}

    /** @param checkInterval a short list is asked for once in each */
    Listings(JsonHttp http, Clock clock, Duration checkInterval) {
        this.http = http;
        this.clock = clock;
        this.shortKept = Duration.ofMillis(Math.min(1000, checkInterval.toMillis() / 2));
    }

    Listing of(URI core) throws BackendException {
        Listing known = last.get(core);
        int written = writes.getOrDefault(core, 0);
        Instant now = clock.instant();
        if (known != null
                && known.writes() == written
                && now.isBefore(known.askedAt().plus(known.all().size() > SHORT_MAX ? LONG_KEPT : shortKept))) {
            return known;
        }
        Answer answer = http.send("GET", SubscriberApi.uri(core, "subscriber"), null);
        Set<String> all = new HashSet<>();
        Set<String> served = new HashSet<>();
        for (JsonNode subscriber : answer.isSuccess() ? answer.json() : MissingNode.getInstance()) {
            String imsi = Subscribers.imsi(subscriber.path("ueId"));
            all.add(imsi);
            if (!subscriber.path("plmnID").asText().isEmpty()) {
                served.add(imsi);
            }
        }
        var listing = new Listing(all, served, answer.isSuccess(), now, written);
        last.merge(core, listing, (other, own) -> other.writes() > own.writes() ? other : own);
        return listing;
    }

    /** What the core answered last, without asking it. */
    Optional<Listing> last(URI core) {
        return Optional.ofNullable(last.get(core)).filter(Listing::isTold);
    }

    /** The core's list may have changed. */
    void expire(URI core) {
        writes.merge(core, 1, Integer::sum);
    }

    void forget(URI core) {
        last.remove(core);
    }
}
