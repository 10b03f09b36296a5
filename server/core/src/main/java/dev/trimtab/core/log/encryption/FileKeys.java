package dev.trimtab.core.log.encryption;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The keys of a key file. The first one wraps; the others open what was wrapped before the file was changed. */
public record FileKeys(List<DataKey> keys) implements KeyWrapper {
    public static final int KEYS_MAX = 100;
    private static final String PURPOSE = "keyring";

    public FileKeys {
        keys = List.copyOf(keys);
        if (keys.isEmpty() || keys.size() > KEYS_MAX) {
            throw new IllegalArgumentException("a key file has 1 to " + KEYS_MAX + " keys");
        }
    }

    public static FileKeys random() {
        return new FileKeys(List.of(DataKey.random()));
    }

    /** These behind a new one. */
    public FileKeys withNewKey() {
        return new FileKeys(
                Stream.concat(Stream.of(DataKey.random()), keys.stream()).toList());
    }

    @Override
    public String id() {
        return keys.getFirst().id();
    }

    @Override
    public List<String> ids() {
        return keys.stream().map(DataKey::id).toList();
    }

    @Override
    public FileKeys wrappingWith(String id) {
        return new FileKeys(Stream.concat(
                        Stream.of(formerDataKey(id).orElseThrow()),
                        keys.stream().filter(key -> !key.id().equals(id)))
                .toList());
    }

    @Override
    public byte[] wrap(byte[] plain) {
        return keys.getFirst().encrypt(PURPOSE, plain);
    }

    @Override
    public byte[] unwrap(String id, byte[] wrapped) throws IOException {
        return formerDataKey(id).orElseThrow().decrypt(PURPOSE, wrapped);
    }

    @Override
    public Optional<DataKey> formerDataKey(String id) {
        return keys.stream().filter(key -> key.id().equals(id)).findFirst();
    }
}
