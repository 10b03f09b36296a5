package dev.trimtab.compatibility;

import dev.trimtab.testing.LastRelease;
import dev.trimtab.testing.Scale;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A release of which {@code record.sh} has recorded the data. */
enum Release {
    /** 0.1.0. */
    FORMAT_1("4dc930ed", 1),
    /** 0.2.0. */
    FORMAT_2("e4900efb", 1),
    /** Shortly before 0.3.0, which is the commit 9e520822. */
    FORMAT_3("9d522697", 1),
    /** On the way to 0.4.0. */
    FORMAT_4("5da8ead9", 1),
    /** 0.4.0, which has format 4 too. */
    VERSION_0_4_0("3f68d481", 2),
    /** On the way to 0.5.0. */
    FORMAT_5("497addd4", 3),

    /** Likewise. Its key file and its signing key were changed. */
    FORMAT_6("6caf12a4", 4),
    /** 0.5.0, which has format 6 too. */
    VERSION_0_5_0("c3c27b8d", 5),
    /** On the way to 0.6.0. */
    FORMAT_7("b2d8159d", 6),
    /** 0.6.0, which has format 7 too. */
    VERSION_0_6_0("d74c4c45", 7),
    /** 0.7.0, likewise. */
    VERSION_0_7_0("a0b89aba", 8),
    /** 0.8.0, likewise. */
    VERSION_0_8_0("2dab6fea", 9),
    /** On the way to 0.9.0. Its administrator has a standing consent. */
    FORMAT_8("4e5a788b", 10),
    /** 0.9.0, which has format 8 too. */
    VERSION_0_9_0("5ecdd47a", 11),
    /** On the way to 0.10.0. */
    FORMAT_9("a1e1cf99", 12);

    private static final int BLOCK_BYTES = 1 << 16;

    private final String commit;
    private final int number;

    /** @param number as {@code record.sh} got it */
    Release(String commit, int number) {
        this.commit = commit;
        this.number = number;
    }

    /** The recordings from {@code first} on. Those from between two releases are left to the thorough run, if a release has their format too. */
    static Stream<Release> since(Release first) {
        return Stream.of(values())
                .filter(release -> release.compareTo(first) >= 0)
                .filter(release -> Scale.isThorough()
                        || !Set.of(FORMAT_4, FORMAT_6, FORMAT_7, FORMAT_8).contains(release));
    }

    /** The host at which the recorded server calls its backends. */
    String backendHost() {
        return "127.77.0." + number;
    }

    /** The address of the recorded cluster member. */
    String clusterAddress() {
        return "127.0.0.1:" + (9630 + 10 * number);
    }

    /** Unpacks the server's and the adapter's folders, and in {@code expected} what the release answered. */
    Path unpackStored(Path folder) throws IOException {
        String resource = "/releases/" + commit + "/stored.zip";
        return unpack(Objects.requireNonNull(Release.class.getResourceAsStream(resource)), folder);
    }

    /** Unpacks the OpenAPI documents and the published jars of the last release. */
    static Path unpackLastApi(Path folder) throws IOException {
        return unpack(Files.newInputStream(LastRelease.recording("api.zip")), folder);
    }

    private static Path unpack(InputStream archive, Path folder) throws IOException {
        try (var zip = new ZipInputStream(archive)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? file : Objects.requireNonNull(file.getParent()));
                if (!entry.isDirectory()) {
                    copySparse(zip, file);
                }
            }
        }
        return folder;
    }

    /** Raft's files are preallocated: up to 100 MB of a recording are zeros, which need not be written. */
    private static void copySparse(InputStream in, Path file) throws IOException {
        byte[] zeros = new byte[BLOCK_BYTES];
        try (var out = new RandomAccessFile(file.toFile(), "rw")) {
            for (byte[] block = in.readNBytes(BLOCK_BYTES); block.length > 0; block = in.readNBytes(BLOCK_BYTES)) {
                if (Arrays.equals(block, zeros)) {
                    out.seek(out.getFilePointer() + BLOCK_BYTES);
                } else {
                    out.write(block);
                }
            }
            out.setLength(out.getFilePointer());
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replaceFirst("_", " ").replace('_', '.') + " of " + commit;
    }
}
