package dev.trimtab.access.oidc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimtab.core.log.ConfigStore;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class SignInSealTest {
    private static final BegunSignIn BEGUN =
            BegunSignIn.of(URI.create("https://trimtab.example.org/api/v1/oidc/callback"), "/portal/targets?q=ä", "");

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final SignInSeal seal = SignInSeal.of(ConfigStore.inMemory(), now::get);

    @Test
    void browserKeepsASignInForTenMinutes() {
        String kept = seal.close(BEGUN);

        assertThat(seal.open(kept)).contains(BEGUN);
        now.updateAndGet(time -> time.plus(SignInSeal.PATIENCE));
        assertThat(seal.open(kept)).isEmpty();
    }

    @Test
    void whatWasNotSealedHereIsNoSignIn() {
        String kept = seal.close(BEGUN);
        int middle = kept.length() / 2;
        String altered =
                kept.substring(0, middle) + (kept.charAt(middle) == 'A' ? 'B' : 'A') + kept.substring(middle + 1);

        assertThat(List.of(
                        altered, SignInSeal.of(ConfigStore.inMemory(), now::get).close(BEGUN), "x", ""))
                .allSatisfy(text -> assertThat(seal.open(text)).isEmpty());
    }
}
