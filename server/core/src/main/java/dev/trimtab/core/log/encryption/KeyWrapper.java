package dev.trimtab.core.log.encryption;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Encrypts a {@link Keyring}: the keys of a key file, or one day a key service. Immutable. */
public interface KeyWrapper {
    /** Of the key that wraps. */
    String id();

    /** Of all keys that it can unwrap with, the newest first. */
    List<String> ids();

    /** The same keys, where another one of its {@link #ids} wraps. */
    KeyWrapper wrappingWith(String id);

    byte[] wrap(byte[] plain);

    /** Opens what one of its {@link #ids} has wrapped. */
    byte[] unwrap(String id, byte[] wrapped) throws IOException;

    /** One of its keys itself: before format 6 that encrypted the data. */
    Optional<DataKey> formerDataKey(String id);
}
