package dev.trimtab.compatibility;

import dev.trimtab.app.start.DataKeyFile;
import dev.trimtab.core.log.backup.BackupFile;
import dev.trimtab.fixtures.server.ClusterFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/** The part of a recording from which a server gets its data. */
enum Source {
    FOLDER,
    BACKUP,
    /** The folder of the one member of a cluster. Its address is part of the folder. */
    MEMBER;

    /** Starts today's server on a recording that is unpacked in {@code folder}. */
    CurrentServer open(Release release, Path folder) throws IOException {
        return switch (this) {
            case FOLDER -> new CurrentServer(folder);
            case BACKUP -> {
                Files.move(folder.resolve("data"), folder.resolve("lost"));
                new BackupFile(folder.resolve("backup.zip"))
                        .restore(folder.resolve("data"), new DataKeyFile(folder.resolve("data.key")).read());
                yield new CurrentServer(folder);
            }
            case MEMBER -> {
                Map<String, String> settings =
                        new HashMap<>(ClusterFiles.make(folder.resolve("keys")).settings());
                settings.put("data", folder.resolve("member/data").toString());
                settings.put("data-key", folder.resolve("data.key").toString());
                settings.put("cluster-address", release.clusterAddress());
                yield new CurrentServer(folder, settings);
            }
        };
    }
}
