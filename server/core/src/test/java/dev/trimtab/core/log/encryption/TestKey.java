package dev.trimtab.core.log.encryption;

import java.util.Arrays;
import java.util.List;

/** The key of all data that tests write. */
public final class TestKey {
    public static final FileKeys KEY = new FileKeys(List.of(new DataKey(filled(1))));

    /** For files without a store. */
    public static final Keyring RING = Keyring.inMemory();

    private TestKey() {}

    static byte[] filled(int value) {
        byte[] key = new byte[DataKey.BYTES];
        Arrays.fill(key, (byte) value);
        return key;
    }
}
