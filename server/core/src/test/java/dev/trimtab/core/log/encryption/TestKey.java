package dev.trimtab.core.log.encryption;

import java.util.Arrays;

/** The key of all data that tests write. */
public final class TestKey {
    public static final DataKey KEY = new DataKey(filled(1));

    private TestKey() {}

    static byte[] filled(int value) {
        byte[] key = new byte[DataKey.BYTES];
        Arrays.fill(key, (byte) value);
        return key;
    }
}
