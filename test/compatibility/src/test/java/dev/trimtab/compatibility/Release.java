package dev.trimtab.compatibility;

import dev.trimtab.fixtures.server.ServerProcess;
import dev.trimtab.testing.Jars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** A release of which {@code record.sh} has recorded data and interfaces. */
enum Release {
    /** 0.1.0. */
    FORMAT_1("4dc930ed"),
    /** 0.2.0. */
    FORMAT_2("e4900efb"),
    /** Shortly before 0.3.0, which is the commit 9e520822. */
    FORMAT_3("9d522697"),
    /** On the way to 0.4.0. */
    FORMAT_4("5da8ead9");

    static final Path HOME = Path.of(System.getProperty("trimtab.home"));
    /** Runs today's server from its jar alone, without the cache that {@link #startToday} uses. */
    static final List<String> SERVER = List.of(
            System.getProperty("java.home") + "/bin/java",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:TieredStopAtLevel=1",
            "-Xmx768m",
            "-jar",
            HOME.resolve("server/app/target/trimtab-server.jar").toString());

    private final String commit;

    Release(String commit) {
        this.commit = commit;
    }

    /** Starts today's server on the folder {@code data} in {@code folder}. */
    static ServerProcess startToday(Path folder) {
        return ServerProcess.start(Jars.command("server/app/target/trimtab-server.jar", "768m"), folder, Map.of());
    }

    /** Unpacks the server's and the adapter's folders, and in {@code expected} what the release answered. */
    Path unpackStored(Path folder) throws IOException {
        return unpack("stored.zip", folder);
    }

    /** Unpacks the OpenAPI documents and the published jars. */
    Path unpackApi(Path folder) throws IOException {
        return unpack("api.zip", folder);
    }

    private Path unpack(String name, Path folder) throws IOException {
        String resource = "/releases/" + commit + "/" + name;
        try (var zip = new ZipInputStream(Objects.requireNonNull(Release.class.getResourceAsStream(resource)))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(entry.isDirectory() ? file : Objects.requireNonNull(file.getParent()));
                if (!entry.isDirectory()) {
                    Files.copy(zip, file);
                }
            }
        }
        return folder;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ') + " of " + commit;
    }
}
