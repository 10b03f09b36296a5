package dev.trimtab.access.identity;

import com.google.common.collect.Comparators;
import com.google.common.hash.Hashing;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import dev.trimtab.engine.failure.Failure;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The key that signs the tokens of logins, and the earlier ones that are still accepted. Thread-safe. */
final class SigningKeys {
    /** The record with the present key. */
    static final String RECORD = "token-key";

    private static final int KEY_BYTES = 32;
    private static final int EARLIER_MAX = 16;
    private static final HexFormat HEX = HexFormat.of();

    private final RecordStore store;
    private final Table<Key> present;
    private final Table<List<Key>> earlier;

    /** Absent while it is the one that is derived from the present key. */
    private final Table<byte[]> hashKey;

    private final InstantSource clock;

    /**
     * One key.
     *
     *
     * @param until when it is accepted no more
     */
    @SuppressWarnings("ArrayRecordComponent") // compared by id
    record Key(byte[] bytes, String id, Instant until) {
        static Key of(byte[] bytes, Instant until) {
            return new Key(
                    bytes,
                    Hashing.hmacSha256(bytes)
                            .hashUnencodedChars("id")
                            .toString()
                            .substring(0, 16),
                    until);
        }

        static Key random() {
            byte[] bytes = new byte[KEY_BYTES];
            new SecureRandom().nextBytes(bytes);
            return of(bytes, Instant.MAX);
        }
    }

    /** Makes the first key if the store has none. */
    SigningKeys(RecordStore store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.present = new Table<>(store, RECORD, new Codec<Key>(Key::bytes, (_, bytes) -> Key.of(bytes, Instant.MAX)))
                .cached(1);
        this.earlier =
                new Table<>(store, "earlier-token-keys", Codec.text(SigningKeys::text, SigningKeys::parse)).cached(1);
        this.hashKey = new Table<>(store, "keyed-hash-key", Codec.BYTES);
        present.getOrCreate(Table.ONLY, Key::random);
    }

    private static String text(List<Key> keys) {
        return keys.stream()
                .map(key -> HEX.formatHex(key.bytes()) + " " + key.until())
                .collect(Collectors.joining("\n"));
    }

    private static List<Key> parse(String text) {
        return text.lines()
                .map(line ->
                        Key.of(HEX.parseHex(line, 0, 2 * KEY_BYTES), Instant.parse(line.substring(2 * KEY_BYTES + 1))))
                .toList();
    }

    Key present() {
        return present.get(Table.ONLY).orElseThrow();
    }

    /** The present one first. */
    Stream<Key> accepted() {
        Instant now = clock.instant();
        return Stream.concat(
                Stream.of(present()),
                earlier.get(Table.ONLY).orElse(List.of()).stream().filter(key -> now.isBefore(key.until())));
    }

    boolean accepts(String id) {
        return present().id().equals(id) || accepted().anyMatch(key -> key.id().equals(id));
    }

    /** It signs no token. Only a change without an overlap replaces it, since clients keep such hashes. */
    byte[] hashKey() {
        return hashKey.get(Table.ONLY)
                .orElseGet(() -> Hashing.hmacSha256(present().bytes())
                        .hashUnencodedChars("keyed hash")
                        .asBytes());
    }

    /** The version of the present key's record. */
    long version() {
        return present.find(Table.ONLY).orElseThrow().version();
    }

    /** Signs with a new key from now on. The earlier ones are accepted for {@code overlap} at most. */
    synchronized void rotate(Duration overlap) {
        Instant end = clock.instant().plus(overlap);
        List<Key> kept = overlap.isZero()
                ? List.of()
                : accepted()
                        .map(key -> Key.of(key.bytes(), Comparators.min(key.until(), end)))
                        .toList();
        if (kept.size() > EARLIER_MAX) {
            throw new Failure.FailedPrecondition(
                            EARLIER_MAX
                                    + " earlier signing keys are still accepted: wait until their sessions have expired, or change the key at once")
                    .asException();
        }
        if (!store.change(List.of(
                present.change(Table.ONLY, Key.random()).urgentIf(overlap.isZero()),
                earlier.change(Table.ONLY, kept),
                hashKey.change(Table.ONLY, overlap.isZero() ? Key.random().bytes() : hashKey())))) {
            throw new Failure.Unavailable("the signing key", Duration.ofSeconds(1)).asException();
        }
    }
}
