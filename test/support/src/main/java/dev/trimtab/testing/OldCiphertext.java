package dev.trimtab.testing;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Searches every byte of a folder's files for what earlier data keys open: each piece with the id of one of them, and every part of what
 * the files had before, since pieces from before format 6 have no id.
 */
public final class OldCiphertext {
    private static final int BLOCK_BYTES = 32;

    /** The last three bytes of each id and of each block's start, which spare most lookups. */
    private final BitSet filter = new BitSet();

    private final Set<Long> ids = new HashSet<>();
    private final Map<Long, byte[]> blocks = new HashMap<>();

    /** Remembers the keys and the ciphertext that a data folder has now. */
    public OldCiphertext add(Path data) throws IOException {
        Path keyring = data.resolve("keyring");
        if (Files.exists(keyring)) {
            String named = new String(Files.readAllBytes(keyring), StandardCharsets.ISO_8859_1).split("\\s+", 5)[3];
            Stream.of(named.split(",", -1)).forEach(this::addKey);
        }
        forEachFile(data, (_, bytes) -> {
            for (int at = 0; at + BLOCK_BYTES <= bytes.limit(); at += BLOCK_BYTES) {
                if (bytes.getLong(at) != 0) {
                    byte[] block = new byte[BLOCK_BYTES];
                    bytes.get(at, block);
                    if (looksRandom(block)) {
                        blocks.put(bytes.getLong(at), block);
                        filter.set(tail(bytes.getLong(at)));
                    }
                }
            }
        });
        return this;
    }

    public OldCiphertext addKey(String id) {
        ids.add(HexFormat.fromHexDigitsToLong(id));
        filter.set(tail(HexFormat.fromHexDigitsToLong(id)));
        return this;
    }

    private static int tail(long bytes) {
        return (int) bytes & 0xffffff;
    }

    private static boolean looksRandom(byte[] block) {
        var values = new BitSet(256);
        for (byte one : block) {
            values.set(one & 0xff);
        }
        return values.cardinality() >= 28 && values.get(128, 256).cardinality() >= 10;
    }

    /** The files that have any of it. */
    public Set<String> in(Path folder) throws IOException {
        Set<String> found = new TreeSet<>();
        forEachFile(folder, (file, bytes) -> {
            byte[] all = new byte[bytes.limit()];
            bytes.get(0, all);
            long start = 0;
            for (int at = 1 - Long.BYTES; at + BLOCK_BYTES <= all.length; at++) {
                start = (start << Byte.SIZE) | (all[at + Long.BYTES - 1] & 0xff);
                if (start == 0 || at < 0 || !filter.get(tail(start))) {
                    continue;
                }
                byte[] block = blocks.get(start);
                if (ids.contains(start)
                        || (block != null && bytes.slice(at, BLOCK_BYTES).equals(ByteBuffer.wrap(block)))) {
                    found.add(folder.relativize(file).toString());
                    return;
                }
            }
        });
        return found;
    }

    private static void forEachFile(Path folder, BiConsumer<Path, ByteBuffer> look) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                try {
                    if (!file.endsWith("LOCK")) { // closing it would drop this process's lock
                        look.accept(file, ByteBuffer.wrap(Files.readAllBytes(file)));
                    }
                } catch (NoSuchFileException _) {
                    // The server has just deleted it.
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (e instanceof NoSuchFileException) {
                    return FileVisitResult.CONTINUE;
                }
                throw e;
            }
        });
    }
}
