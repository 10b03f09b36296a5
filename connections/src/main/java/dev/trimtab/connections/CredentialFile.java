package dev.trimtab.connections;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The content of one file with a secret or with certificates. Its methods throw {@link CredentialsException}. */
public final class CredentialFile {
    static final int BYTES_MAX = 4 << 20;

    private final String name;
    private final byte[] bytes;
    private volatile @Nullable String text;

    /** @param name what messages call it */
    public CredentialFile(String name, byte[] bytes) {
        this.name = name;
        this.bytes = bytes.clone();
        if (bytes.length > BYTES_MAX) {
            throw problem("is larger than 4 MiB");
        }
    }

    /** Reads a file that a setting names. */
    public static CredentialFile read(Path file) {
        return read(file.toString(), file);
    }

    static CredentialFile read(String name, Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new CredentialFile(name, in.readNBytes(BYTES_MAX + 1));
        } catch (IOException _) {
            throw new CredentialsException(name + " cannot be read");
        }
    }

    public byte[] bytes() {
        return bytes.clone();
    }

    /** The content as UTF-8, without a byte order mark and without white space at its ends. */
    public String text() {
        String known = text;
        if (known == null) {
            known = decode();
            text = known;
        }
        return known;
    }

    private String decode() {
        try {
            String all = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
            return (all.startsWith("\uFEFF") ? all.substring(1) : all).strip();
        } catch (CharacterCodingException _) {
            throw problem("is not UTF-8");
        }
    }

    /** As {@link #text}, for what goes into a header as it is. */
    public String line() {
        String line = text();
        if (!line.chars().allMatch(character -> character >= ' ' && character <= '~')) {
            throw problem("must have one line of ASCII characters");
        }
        return line;
    }

    /** As {@link #line}, for one word that must be there. */
    public String token() {
        String token = line();
        if (token.isEmpty() || token.contains(" ")) {
            throw problem("does not hold one token");
        }
        return token;
    }

    CredentialsException problem(String predicate) {
        return new CredentialsException(name + " " + predicate);
    }

    /** The name, never the content. */
    @Override
    public String toString() {
        return name;
    }
}
