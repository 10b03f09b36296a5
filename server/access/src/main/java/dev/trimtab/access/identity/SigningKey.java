package dev.trimtab.access.identity;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.trimtab.core.log.ConfigStore;
import dev.trimtab.core.port.key.RotatingKey;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Changes the key that signs logins: on request, and after a restore. Thread-safe. */
public final class SigningKey implements RotatingKey {
    public static final String NAME = "signing";

    private final ConfigStore store;
    private final Tokens tokens;
    private final SessionList sessions;

    SigningKey(ConfigStore store, Tokens tokens, SessionList sessions) {
        this.store = store;
        this.tokens = tokens;
        this.sessions = sessions;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<String> id() {
        return Optional.of(tokens.keys().present().id());
    }

    /** The key comes last: its version tells whether a restore has ended the sessions. */
    @Override
    public String rotate(boolean atOnce) {
        if (atOnce) {
            sessions.endAll();
        }
        tokens.keys().rotate(atOnce ? Duration.ZERO : tokens.lifetime());
        return "logins are signed with key " + id().orElseThrow()
                + (atOnce ? "; every session has ended, yours too" : "; earlier sessions go on until they expire");
    }

    /** A hash that nobody but the servers of this store can compute. It changes when the key is changed at once. */
    public HashFunction keyedHash() {
        return Hashing.hmacSha256(tokens.keys().hashKey());
    }

    /**
     * Ends all sessions at the first start after a restore: the backup does not know which were ended since. Called before the first transaction.
     *
     * @return the tokens that are good again, as {@code ACCOUNT/NAME}; empty if the store was not just restored
     */
    public Optional<List<String>> endSessionsOfBackup() {
        long restoredAt = store.jumps().newest();
        if (store.lastIndex() >= restoredAt || tokens.keys().version() >= restoredAt) {
            return Optional.empty();
        }
        rotate(true);
        return Optional.of(sessions.tokens().stream()
                .map(token -> token.user() + "/" + token.name())
                .toList());
    }
}
