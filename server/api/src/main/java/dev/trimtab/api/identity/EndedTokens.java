package dev.trimtab.api.identity;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimtab.api.identity.Tokens.Claims;
import dev.trimtab.core.store.CommitOutcome;
import dev.trimtab.core.store.ConfigStore;
import dev.trimtab.core.store.Proposal;
import dev.trimtab.core.store.RecordChange;
import dev.trimtab.core.store.StoredRecord;
import dev.trimtab.engine.failure.Failure;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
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
    /** How often it is tried again because another logout was faster. */
    private static final int ATTEMPTS = 20;

    private final ConfigStore store;
    private final Clock clock;

    EndedTokens(ConfigStore store, Clock clock) {
        this.store = store;
        this.clock = clock;
    }

    private static Map<String, Instant> read(StoredRecord record) {
        Map<String, Instant> expiries = new TreeMap<>();
        new String(record.value(), UTF_8).lines().forEach(line -> {
            int space = line.indexOf(' ');
            expiries.put(line.substring(0, space), Instant.ofEpochSecond(Long.parseLong(line.substring(space + 1))));
        });
        return expiries;
    }

    private static byte[] text(Map<String, Instant> expiries) {
        return expiries.entrySet().stream()
                .map(each -> each.getKey() + " " + each.getValue().getEpochSecond())
                .collect(Collectors.joining("\n"))
                .getBytes(UTF_8);
    }

    boolean contains(Claims token) {
        return store.find(KEYS + token.subject())
                .map(EndedTokens::read)
                .filter(ended ->
                        ended.containsKey(token.id()) || token.expires().isBefore(ended.getOrDefault(ALL, Instant.MIN)))
                .isPresent();
    }

    /** Ends a token; on return the disk has it. */
    void add(Claims token) {
        forgetExpired();
        for (int i = 0; i < ATTEMPTS; i++) {
            Optional<StoredRecord> present = store.find(KEYS + token.subject());
            byte[] next = text(with(token, present.map(EndedTokens::read).orElseGet(TreeMap::new)));
            RecordChange change = present.map(record -> RecordChange.replace(record, next))
                    .orElseGet(() -> RecordChange.create(KEYS + token.subject(), next));
            if (store.commit(List.of(Proposal.ofRecords(List.of(change)))).getFirst()
                    instanceof CommitOutcome.Committed) {
                return;
            }
        }
        throw new Failure.Unavailable("the logout", Duration.ofSeconds(1)).asException();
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

    private void forgetExpired() {
        List<Proposal> over = store.records(KEYS).stream()
                .filter(record -> read(record).values().stream().allMatch(this::isOver))
                .map(record -> Proposal.ofRecords(List.of(RecordChange.remove(record))))
                .toList();
        if (!over.isEmpty()) {
            store.commit(over);
        }
    }
}
