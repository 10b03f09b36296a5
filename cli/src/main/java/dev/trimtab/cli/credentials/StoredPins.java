package dev.trimtab.cli.credentials;

import com.fasterxml.jackson.databind.JsonNode;
import dev.trimtab.client.ApiClient;
import dev.trimtab.client.WrongInputException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The host keys or the pinned certificates in the state of stored credentials. That state follows a commit within about a second.
 *
 * @param leaf {@code known-hosts} or {@code known-certificates}
 */
record StoredPins(ApiClient api, String name, String leaf) {
    private static final Duration POLL = Duration.ofMillis(200);
    private static final int POLLS = 50;

    /** Empty for new credentials. */
    String read() throws InterruptedException {
        return poll(entry -> entry.isEmpty() || entry.has("state"))
                .map(this::keys)
                .orElseThrow(() -> new WrongInputException(
                        "the host keys of " + name + " cannot be read now; nothing was stored"));
    }

    /** Returns whether the state shows this file in time. */
    boolean await(String file) throws InterruptedException {
        return poll(entry -> keys(entry).equals(file)).isPresent();
    }

    private String keys(JsonNode entry) {
        return entry.path("state").path(leaf).asText();
    }

    private Optional<JsonNode> poll(Predicate<JsonNode> isReady) throws InterruptedException {
        for (int poll = 0; poll < POLLS; poll++) {
            JsonNode entry = CredentialsCommands.read(api, CredentialsCommands.path(name, ""));
            if (isReady.test(entry)) {
                return Optional.of(entry);
            }
            Thread.sleep(POLL);
        }
        return Optional.empty();
    }
}
