package dev.trimtab.app.keys;

import dev.trimtab.core.log.encryption.Keyring;
import dev.trimtab.store.keys.ExposedKeys;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides whether the key that somebody names after a theft can have been on the stolen disk. */
record NewKeyCheck(Keyring keyring, ExposedKeys exposed) {
    /** A disk can be copied without a trace, so only its age tells a routine key from one that was made after the theft. */
    private static final Duration AGE_MAX = Duration.ofHours(1);

    /** Empty if the key is good. */
    Optional<String> objection(String id, Instant now) {
        if (keyring.replacedKeys().contains(id)) {
            return notNew("it was replaced");
        }
        if (!keyring.wrapper().id().equals(id)) {
            return Optional.of("the server does not use that key");
        }
        if (keyring.replacedKeys().isEmpty()) {
            return notNew("it is the first key of this data");
        }
        if (Duration.between(keyring.wrapperSince(), now).abs().compareTo(AGE_MAX) > 0) {
            return notNew("it has been in use for more than an hour");
        }
        return exposed.find(id).flatMap(event -> notNew("a node had it " + event.when()));
    }

    private static Optional<String> notNew(String why) {
        return Optional.of("that is no new key of the key file (" + why + ")");
    }
}
