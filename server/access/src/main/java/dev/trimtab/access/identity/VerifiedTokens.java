package dev.trimtab.access.identity;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.function.Function;

/**
 * Remembers tokens whose signature was verified, by their SHA-256, because a signature takes a hundred times longer to verify.
 * Whoever asks still has to check whether the token has expired. Thread-safe.
 *
 * @param <T> what a token says
 */
public final class VerifiedTokens<T> {
    private static final int COUNT_MAX = 10_000;

    private final Cache<String, T> verified =
            CacheBuilder.newBuilder().maximumSize(COUNT_MAX).build();

    /**
     * The claims of a token.
     *
     * @param verify finds it out, or throws; then nothing is remembered
     */
    public T get(String token, Function<String, T> verify) {
        byte[] digest = Digests.sha256(token.getBytes(StandardCharsets.UTF_8));
        String key = Base64.getEncoder().encodeToString(digest);
        T known = verified.getIfPresent(key);
        if (known != null) {
            return known;
        }
        // Outside of the cache's lock: it may have to ask another server.
        T said = verify.apply(token);
        verified.put(key, said);
        return said;
    }
}
