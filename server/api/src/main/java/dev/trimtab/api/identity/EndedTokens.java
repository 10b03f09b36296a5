package dev.trimtab.api.identity;

import dev.trimtab.api.identity.Tokens.Claims;
import dev.trimtab.core.store.Codec;
import dev.trimtab.core.store.RecordStore;
import dev.trimtab.core.store.Table;
import java.time.Clock;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The tokens whose users have logged out, each until it would have expired: a record of the store for each user.
 *
 * <p>Of one user at most {@value #OF_ONE_USER_MAX} are kept. When there are more, all tokens end that the user got before the last of
 * them, also those of other programs: a logout is never refused, and nobody can fill the store with logouts.
 *
 * <p>A record has a line for each: the id of the token, or {@value #ALL} for all tokens that expire earlier than the line; then a space, and when
 * it expires in seconds since 1970.
 */
final class EndedTokens {
    static final String KEYS = "ended-tokens/";
    private static final int OF_ONE_USER_MAX = 100;
    private static final String ALL = "*";
    private final Table<Map<String, Instant>> byUser;
    private final Clock clock;

    EndedTokens(RecordStore store, Clock clock) {
        this.byUser = new Table<>(store, KEYS, Codec.text(EndedTokens::text, EndedTokens::read));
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

    boolean contains(Claims token) {
        return byUser.get(token.subject())
                .filter(ended ->
                        ended.containsKey(token.id()) || token.expires().isBefore(ended.getOrDefault(ALL, Instant.MIN)))
                .isPresent();
    }

    /** Ends a token; on return the disk has it. */
    void add(Claims token) {
        byUser.removeIf(row -> row.value().values().stream().allMatch(this::isOver));
        byUser.update(token.subject(), present -> Optional.of(with(token, present.orElseGet(TreeMap::new))));
    }

    private Map<String, Instant> with(Claims token, Map<String, Instant> expiries) {
        expiries.values().removeIf(this::isOver);
        expiries.put(token.id(), token.expires());
        if (expiries.size() > OF_ONE_USER_MAX) {
            Instant last = Collections.max(expiries.values());
            expiries.values().removeIf(expiry -> expiry.isBefore(last));
            expiries.put(ALL, last);
        }
        return expiries;
    }

    private boolean isOver(Instant expiry) {
        return !clock.instant().isBefore(expiry);
    }
}
