package dev.trimtab.instruments.metrics;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The used and the free space of the data folder's disk. */
public record StoreMetrics(Path folder) implements Consumer<Samples> {
    @Override
    public void accept(Samples samples) {
        File data = folder.toFile();
        samples.gauge("store_size_bytes", "Size of the files in the data folder")
                .add(size(data, new HashSet<>()));
        samples.gauge("store_disk_free_bytes", "Room on the disk of the data folder")
                .add(data.getUsableSpace());
        samples.gauge("store_disk_size_bytes", "Size of the disk of the data folder")
                .add(data.getTotalSpace());
    }

    /** Hard links to one file count once: the snapshots of a cluster have them. A file that is deleted meanwhile has no size. */
    private static long size(File file, Set<Object> seen) {
        File[] children = file.listFiles();
        if (children != null) {
            return Stream.of(children).mapToLong(child -> size(child, seen)).sum();
        }
        try {
            BasicFileAttributes attributes = Files.readAttributes(file.toPath(), BasicFileAttributes.class);
            return attributes.fileKey() == null || seen.add(attributes.fileKey()) ? attributes.size() : 0;
        } catch (IOException _) {
            return 0;
        }
    }
}
