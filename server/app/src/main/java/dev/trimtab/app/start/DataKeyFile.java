package dev.trimtab.app.start;

import dev.trimtab.core.log.encryption.DataKey;
import dev.trimtab.core.runtime.StartException;
import dev.trimtab.store.node.NodeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;

/** The file with the key by which a data folder and its backups are encrypted; it lies in neither of them. */
public record DataKeyFile(Path path) {

    /**
     * Reads the key.
     *
     * @throws StartException in one sentence, if it is not there or is no key
     */
    public DataKey read() {
        return find().orElseThrow(
                        () -> new StartException(
                                "the key file " + path
                                        + " is missing, and without it nobody can read the data: put it back, or name it with the setting data-key"));
    }

    /** Reads the key of a cluster. A node never makes one: all must have the same. */
    public DataKey readShared() {
        return find().orElseThrow(() -> new StartException("the key file " + path
                + " is missing, and all nodes of a cluster need the same: copy it here, or use a node file of"
                + " 'trimtab cluster issue'"));
    }

    /** Makes a key for new data; one that is there already is used. */
    public DataKey readOrMake() {
        return find().orElseGet(this::make);
    }

    /** What the operator is told when data is encrypted for the first time. */
    public String advice() {
        return "all data is encrypted with the key in " + path
                + " ; keep a copy elsewhere, for without it nobody can read the data or a backup";
    }

    /** The key as a node file gets it. */
    byte[] bytes() {
        return content().map(DataKeyFile::decode).orElseThrow();
    }

    private Optional<DataKey> find() {
        try {
            return content().map(DataKeyFile::decode).map(DataKey::new);
        } catch (IllegalArgumentException _) { // without the content
            throw new StartException("the key file " + path + " does not hold a key: put the right one there");
        }
    }

    private Optional<byte[]> content() {
        try {
            return new PrivateFile(path).read();
        } catch (IOException e) {
            throw new StartException("the key file " + path + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The file has the key alone, or is a node file. */
    private static byte[] decode(byte[] text) {
        return Base64.getDecoder()
                .decode(new NodeFile(text)
                        .dataKey()
                        .orElseGet(() -> new String(text, StandardCharsets.US_ASCII).strip()));
    }

    private DataKey make() {
        byte[] key = new byte[DataKey.BYTES];
        new SecureRandom().nextBytes(key);
        try {
            new PrivateFile(path)
                    .create((Base64.getEncoder().encodeToString(key) + "\n").getBytes(StandardCharsets.US_ASCII));
            return new DataKey(key);
        } catch (IOException e) {
            throw new StartException("the key file " + path + " cannot be written: " + e.getMessage(), e);
        } finally {
            Arrays.fill(key, (byte) 0);
        }
    }
}
