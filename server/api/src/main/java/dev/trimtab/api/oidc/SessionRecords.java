package dev.trimtab.api.oidc;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.common.hash.Hashing;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.StoredRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the sessions of the identity provider in the store, so that they outlive a restart and a change of leader. A session's key is a hash of
 * its text. Thread-safe.
 */
final class SessionRecords {
    static final int COUNT_MAX = 10_000;

    private static final String PREFIX = "provider-sessions/";
    /** A session that nobody has used for so long is removed when another begins. */
    private static final Duration IDLE_MAX = Duration.ofDays(30);

    private static final int REMOVED_AT_ONCE = 10;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final RecordStore store;
    private final InstantSource clock;

    /**
     * What is kept of a session.
     *
     * @param refreshToken empty if the provider gave none
     * @param idClaims those of the newest ID token
     * @param claims from which the principal is made
     * @param renewal when the provider is asked again, in seconds since 1970
     */
    record Saved(
            String idToken,
            String subject,
            String refreshToken,
            Map<String, Object> idClaims,
            Map<String, Object> claims,
            long renewal) {}

    SessionRecords(RecordStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    private static String key(String text) {
        return PREFIX + Hashing.sha256().hashString(text, StandardCharsets.UTF_8);
    }

    Optional<Saved> find(String text) {
        return store.find(key(text)).map(SessionRecords::decode);
    }

    /** Adds a session. Idle ones make room, or else the one that was renewed longest ago. */
    synchronized void add(String text, Saved session) {
        List<StoredRecord> all = store.records(PREFIX);
        long idle = clock.instant().minus(IDLE_MAX).getEpochSecond();
        List<RecordChange> removals = all.stream()
                .sorted(Comparator.comparingLong(StoredRecord::version))
                .limit(all.size() >= COUNT_MAX ? 1 : REMOVED_AT_ONCE)
                .filter(old -> all.size() >= COUNT_MAX || decode(old).renewal() < idle)
                .map(RecordChange::remove)
                .toList();
        if (!removals.isEmpty()) {
            store.change(removals);
        }
        store.change(List.of(RecordChange.create(key(text), encode(session))));
    }

    /** Saves renewed tokens, unless the session has ended meanwhile. */
    void update(String text, Saved session) {
        store.find(key(text)).ifPresent(old -> store.change(List.of(RecordChange.replace(old, encode(session)))));
    }

    void remove(String text) {
        Optional<StoredRecord> present = store.find(key(text));
        while (present.isPresent() && !store.change(List.of(RecordChange.remove(present.get())))) {
            present = store.find(key(text));
        }
    }

    private static byte[] encode(Saved session) {
        try {
            return JSON.writeValueAsBytes(session);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Saved decode(StoredRecord record) {
        try {
            return JSON.readValue(record.value(), Saved.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
