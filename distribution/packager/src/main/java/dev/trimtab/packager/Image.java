package dev.trimtab.packager;

import com.google.cloud.tools.jib.api.CacheDirectoryCreationException;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.InvalidImageReferenceException;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.JibContainerBuilder;
import com.google.cloud.tools.jib.api.RegistryException;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.AbsoluteUnixPath;
import com.google.cloud.tools.jib.api.buildplan.FileEntriesLayer;
import com.google.cloud.tools.jib.api.buildplan.FilePermissions;
import com.google.cloud.tools.jib.api.buildplan.ImageFormat;
import com.google.cloud.tools.jib.api.buildplan.Platform;
import com.google.cloud.tools.jib.api.buildplan.Port;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * The OCI image, without a base image. See ADR 60.
 *
 * @param installation becomes {@code /opt/trimtab}
 * @param system becomes the root: Bash, Helm and the libraries of C
 */
record Image(String version, Path installation, Path system) {
    private static final String USER = "65532:65532";
    private static final AbsoluteUnixPath PROGRAM = AbsoluteUnixPath.get("/opt/trimtab");
    private static final AbsoluteUnixPath HOME = AbsoluteUnixPath.get("/var/lib/trimtab");
    private static final Instant NO_TIME = FileEntriesLayer.DEFAULT_MODIFICATION_TIME;

    void writeTo(Path archive)
            throws IOException, InterruptedException, ExecutionException, RegistryException,
                    InvalidImageReferenceException, CacheDirectoryCreationException {
        Path cache = system.resolveSibling("layers");
        builder()
                .containerize(Containerizer.to(TarImage.at(archive).named("trimtab:" + version))
                        .setOfflineMode(true)
                        .setBaseImageLayersCache(cache)
                        .setApplicationLayersCache(cache));
    }

    private JibContainerBuilder builder() throws IOException {
        String architecture = System.getProperty("os.arch").replace("aarch64", "arm64");
        return Jib.fromScratch()
                .setFormat(ImageFormat.OCI)
                .setPlatforms(Set.of(new Platform(architecture, "linux")))
                .addFileEntriesLayer(layer("system", system, AbsoluteUnixPath.get("/")))
                .addFileEntriesLayer(writableFolders())
                .addFileEntriesLayer(layer("trimtab", installation, PROGRAM))
                .setUser(USER)
                .setWorkingDirectory(HOME)
                .setVolumes(Set.of(HOME))
                .setEnvironment(Map.of(
                        "PATH", PROGRAM + "/bin:" + PROGRAM + "/runtime/bin:/usr/bin",
                        "HOME", HOME.toString(),
                        "LC_ALL", "C.UTF-8",
                        "TRIMTAB_GNMI_ADDRESS", "0.0.0.0",
                        "TRIMTAB_REST_ADDRESS", "0.0.0.0"))
                .setExposedPorts(Set.of(Port.tcp(8080), Port.tcp(9339)))
                .setEntrypoint(PROGRAM + "/bin/trimtab")
                .setProgramArguments("up")
                .addLabel("org.opencontainers.image.title", "Trimtab")
                .addLabel("org.opencontainers.image.version", version)
                .addLabel("org.opencontainers.image.licenses", "Apache-2.0");
    }

    /** Files keep their times, which say that the caches for quick starts are valid. */
    private static FileEntriesLayer layer(String name, Path folder, AbsoluteUnixPath place) throws IOException {
        var layer = FileEntriesLayer.builder().setName(name);
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.skip(1).toList()) {
                layer.addEntry(
                        file,
                        place.resolve(folder.relativize(file)),
                        FilePermissions.fromOctalString(Files.isExecutable(file) ? "755" : "644"),
                        Files.getLastModifiedTime(file).toInstant());
            }
        }
        return layer.build();
    }

    /** A new volume takes its owner from the image. */
    private FileEntriesLayer writableFolders() {
        return FileEntriesLayer.builder()
                .setName("folders")
                .addEntry(system, HOME, FilePermissions.fromOctalString("770"), NO_TIME, USER)
                .addEntry(system, AbsoluteUnixPath.get("/tmp"), FilePermissions.fromOctalString("777"), NO_TIME)
                .build();
    }
}
