package dev.trimtab.access.identity;

import com.google.common.collect.Comparators;
import dev.trimtab.access.identity.Tokens.Claims;
import dev.trimtab.core.log.Codec;
import dev.trimtab.core.log.RecordStore;
import dev.trimtab.core.log.Table;
import java.time.Clock;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The tokens whose users have logged out: a record of the store for each user.
 *
 * <p>No logout is ever forgotten, since the clock that says that its token has expired may be wrong. The oldest ones make room by moving the user's
 * <em>horizon</em>: all tokens end that expire before it. So a logout is never refused, and nobody can fill the store with logouts.
 *
 * <p>A record has a line for each: the id of the token, or {@value #HORIZON}; then a space, and the time in seconds since 1970.
 */
final class EndedTokens {
    static final String KEYS = "ended-tokens/";

    private static final int OF_ONE_USER_MAX = 100;

    /** So many stay although they have expired, so that a clock that is ahead ends no other token. */
    private static final int OF_ONE_USER_MIN = 10;

    /** The records of so many users are shortened at one logout. */
    private static final int SHORTENED_MAX = 10;

    private static final String HORIZON = "*";

    private final Table<Map<String, Instant>> byUser;
    private final Clock clock;

    EndedTokens(RecordStore store, Clock clock) {
        this.byUser = new Table<>(store.urgent(), KEYS, Codec.text(EndedTokens::text, EndedTokens::read));
        this.clock = clock;
    }

    private static Map<String, Instant> read(String text) {
        Map<String, Instant> expiries = new TreeMap<>();
        text.lines().forEach(line -> {
            int space = line.indexOf(' ');
            expiries.put(line.substring(0, space), Instant.ofEpochSecond(Long.parseLong(line.substring(space + 1))));
        });
        return expiries;
    }

    private static String text(Map<String, Instant> expiries) {
        return expiries.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue().getEpochSecond())
                .collect(Collectors.joining("\n"));
    }

    /** The horizon of a user. It does not end the tokens that are issued while it stands, so a wrong clock locks nobody out. */
    Instant horizon(String user) {
        return byUser.get(user).map(EndedTokens::horizon).orElse(Instant.EPOCH);
    }

    private static Instant horizon(Map<String, Instant> ended) {
        return ended.getOrDefault(HORIZON, Instant.EPOCH);
    }

    boolean contains(Claims token) {
        return byUser.get(token.subject())
                .filter(ended -> ended.containsKey(token.id())
                        || (token.expires().isBefore(horizon(ended))
                                && !token.horizon().equals(horizon(ended))))
                .isPresent();
    }

    /** Ends a token; on return the disk has it. */
    void add(Claims token) {
        byUser.update(token.subject(), present -> {
            Map<String, Instant> ended = present.orElseGet(TreeMap::new);
            ended.put(token.id(), token.expires());
            return Optional.of(shortened(ended));
        });
        byUser.rows().stream()
                .filter(row -> !row.holds(shortened(row.value())))
                .limit(SHORTENED_MAX)
                .forEach(row -> byUser.update(row.id(), present -> present.map(this::shortened)));
    }

    /** Drops the records of users who are gone. A new user of the same name has another stamp. */
    void keepOnlyOf(Predicate<String> isUser) {
        byUser.removeIf(row -> !isUser.test(row.id()));
    }

    private Map<String, Instant> shortened(Map<String, Instant> ended) {
        Map<String, Instant> kept = new TreeMap<>(ended);
        kept.remove(HORIZON);
        Instant now = clock.instant();
        long alive = kept.values().stream().filter(now::isBefore).count();
        Optional<Instant> newestDropped = kept.values().stream()
                .sorted(Comparator.reverseOrder())
                .skip(Math.clamp(alive, OF_ONE_USER_MIN, OF_ONE_USER_MAX))
                .findFirst();
        if (newestDropped.isEmpty()) {
            return ended;
        }
        kept.values().removeIf(expiry -> !expiry.isAfter(newestDropped.get()));
        // It always moves: a dropped token may have been issued while it stood.
        kept.put(HORIZON, Comparators.max(newestDropped.get(), horizon(ended)).plusSeconds(1));
        return kept;
    }
}
