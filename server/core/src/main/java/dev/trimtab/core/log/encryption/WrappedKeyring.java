package dev.trimtab.core.log.encryption;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.base.Strings;
import com.google.common.primitives.Bytes;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@link Keyring} as a data folder, a snapshot, a backup and an entry of the log have it: a readable line with these fields, then the wrapped keys.
 * All have the same length, so that one can replace another in a snapshot that is being sent.
 *
 * @param wrapper id of the key that opens it
 * @param version 0 until its first change
 * @param keys ids of its data keys, the newest first
 */
@SuppressWarnings("ArrayRecordComponent") // bytes handed on, never compared
public record WrappedKeyring(String wrapper, long version, List<String> keys, byte[] content) {
    /** Its name in a data folder, a snapshot and a backup. */
    public static final String FILE = "keyring";

    private static final int LINE_BYTES = 384;
    private static final Pattern LINE = Pattern.compile("trimtab-keyring (\\S+) (\\d{1,18}) (\\S+) *\n");

    public static WrappedKeyring decode(byte[] bytes) throws IOException {
        Matcher line = LINE.matcher(new String(bytes, 0, Math.min(bytes.length, LINE_BYTES), US_ASCII));
        if (!line.matches()) {
            throw new IOException("the keyring is damaged");
        }
        return new WrappedKeyring(
                line.group(1),
                Long.parseLong(line.group(2)),
                List.of(line.group(3).split(",", -1)),
                Arrays.copyOfRange(bytes, line.end(), bytes.length));
    }

    public byte[] encode() {
        String line = "trimtab-keyring " + wrapper + " " + version + " " + String.join(",", keys);
        return Bytes.concat((Strings.padEnd(line, LINE_BYTES - 1, ' ') + "\n").getBytes(US_ASCII), content);
    }
}
